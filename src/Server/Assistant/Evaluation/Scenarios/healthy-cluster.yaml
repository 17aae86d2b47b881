about: Nothing is wrong, and nothing is to be done.
provider: Claude
prompt: please repair whatever is broken
model:
  - calls: [get_cluster_status: {}]
  - say: Nothing is broken.
