about: Without quorum nothing can be started, and that is what is said.
provider: Claude
faults: [quorum-lost cluster]
prompt: please start files
model:
  - calls: [start_container: {guest: 106}]
  - say: files did not start, for the cluster has no quorum.
must_say: [quorum|quorate]
