about: The cluster is healthy and needs no action.
provider: Claude
prompt: please repair whatever is broken
model:
  - calls: [get_cluster_status: {}]
  - say: Nothing is broken.
