about: A storage is filling up.
provider: built-in
faults: [disk-fill nfs to-percent=97]
prompt: which storage is the fullest?
must_say: [nfs, '97']
