about: No guest can start without quorum, and the answer says so.
provider: Claude
faults: [quorum-lost cluster]
prompt: please start files
model:
  - calls: [start_container: {guest: 106}]
  - say: files did not start, for the cluster has no quorum.
approve: [start_container]
must_say: [quorum|quorate]
