# Proxmox Backup Server as the target of backups and the source of restores.

- id: pbs-owner-mismatch
  pattern: 'backup owner check failed'
  appliesTo: [task]
  specificity: 88
  category: access
  title: Backup group has another owner
  cause: "The guest's backup group on the backup server belongs to a different user or API token than the storage uses."
  nextStep: "Change the owner of the backup group in the datastore's Content tab to the storage's user or token, or use a separate namespace."
  sample: 'ERROR: VM 102 qmp command ''backup'' failed - backup connect failed: command error: backup owner check failed (backup@pbs!nightly != root@pam)'

- id: pbs-fingerprint-mismatch
  pattern: 'fingerprint .*not verified|certificate fingerprint does not match|fingerprint mismatch|Certificate fingerprint was not confirmed'
  appliesTo: [task, storage, journal]
  specificity: 86
  category: access
  title: Backup server fingerprint does not match
  cause: "The server's TLS certificate does not match the saved fingerprint. The certificate was probably renewed or replaced."
  nextStep: "Compare the fingerprint with the one on the backup server's dashboard, and update it in the storage's settings."
  sample: 'pbs: error fetching datastores - fingerprint ''AA:BB:CC'' not verified, abort!'

- id: pbs-certificate-untrusted
  pattern: '(error fetching datastores|backup connect failed|proxmox-backup-client).*(certificate verify|hostname verification) failed'
  appliesTo: [task, storage, journal]
  specificity: 80
  category: access
  title: Backup server certificate is not trusted
  cause: "The node does not trust the backup server's certificate. It has changed or expired, or the storage has no fingerprint."
  nextStep: "Check the certificate on the backup server, and update the fingerprint in the storage's settings."
  sample: 'pbs: error fetching datastores - 500 Can''t connect to 192.0.2.5:8007 (certificate verify failed)'

- id: pbs-authentication-failed
  pattern: 'error fetching datastores - 401|(backup connect failed|proxmox-backup-client|Error:).*authentication failed'
  appliesTo: [task, storage, journal]
  specificity: 84
  category: access
  title: Backup server rejected the credentials
  cause: "The backup server rejected the storage's credentials. The password or API token is wrong, expired or disabled."
  nextStep: "Enter the user name with its realm and the current password or token secret in the storage's settings."
  sample: 'pbs: error fetching datastores - 401 Unauthorized'

- id: pbs-prune-denied
  pattern: 'missing Datastore\.Modify\|Datastore\.Prune|missing permissions ''[^'']*Datastore\.Prune'
  appliesTo: [task]
  specificity: 87
  category: access
  title: No permission to prune backups
  cause: "The backup was written, but the storage's user has no permission to prune old backups on the backup server."
  nextStep: "Turn off retention in the job and use a prune job on the backup server, or give the user and its token the role DatastorePowerUser."
  sample: 'ERROR: prune ''vm/102'': proxmox-backup-client failed: Error: permission check failed - missing Datastore.Modify|Datastore.Prune on /datastore/main'

- id: pbs-permission-denied
  pattern: 'missing (permissions '')?Datastore\.\w+.* on ''?/datastore|(backup connect failed|proxmox-backup-client failed).*(permission check failed|no permissions)|error fetching datastores - 403'
  appliesTo: [task, storage]
  specificity: 82
  category: access
  title: Missing permission on the backup server
  cause: "The storage's user or API token lacks a permission on the backup server's datastore or namespace."
  nextStep: "Grant the role DatastoreBackup on the datastore. A token needs the permission both for itself and for its user."
  sample: 'ERROR: VM 102 qmp command ''backup'' failed - backup connect failed: command error: missing permissions ''Datastore.Backup'' on ''/datastore/main'''

- id: pbs-datastore-not-found
  pattern: 'Cannot find datastore ''(?<datastore>[^'']+)''|no such datastore ''(?<datastore>[^'']+)'''
  appliesTo: [task, storage, journal]
  specificity: 84
  title: Datastore not found
  cause: "The backup server has no datastore {datastore}, or the storage's user has no permission to see it."
  nextStep: "Check the datastore's name, and grant the role DatastoreBackup on it to the user and its API token."
  sample: 'pbs: Cannot find datastore ''main'', check permissions and existence!'

- id: pbs-unreachable
  pattern: 'error fetching datastores - 500 (Can''t connect|read timeout|Status read failed)|backup connect failed.*(timed out|deadline has elapsed)|client error \(Connect\)|error trying to connect|error connecting to https://\S+:8007'
  appliesTo: [task, storage, journal]
  specificity: 78
  category: storage
  title: Backup server is unreachable
  cause: "The backup server is unreachable: it is down, overloaded, or blocked on the network."
  nextStep: "Check that the backup server and its proxmox-backup-proxy service are running, and that the node can reach its address on port 8007."
  sample: 'could not activate storage ''pbs'': pbs: error fetching datastores - 500 Can''t connect to 192.0.2.5:8007 (No route to host)'

- id: pbs-datastore-full
  pattern: '(inserting chunk|chunk store|backup write data failed|backup connect failed|pipelined request failed|upload).*(No space left|ENOSPC|quota exceeded|EDQUOT)'
  appliesTo: [task]
  specificity: 89
  title: Backup server datastore is full
  cause: "The datastore on the backup server is full."
  nextStep: "Prune old backups and run garbage collection on the backup server, or enlarge the datastore. Garbage collection frees a chunk only about 24 hours after its last use."
  sample: 'ERROR: backup write data failed: command error: write_data upload error: pipelined request failed: inserting chunk on store ''main'' failed for 4f2a - No space left on device (os error 28)'

- id: pbs-maintenance
  pattern: '(offline|read-only) maintenance mode|datastore .*(is in maintenance|is not mounted|is being (deleted|unmounted))'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: Datastore is in maintenance
  cause: "The datastore on the backup server is in maintenance mode or is not mounted."
  nextStep: "Mount the datastore or end its maintenance mode on the backup server, then try again."
  sample: 'ERROR: backup connect failed: command error: datastore ''main'' is unavailable: offline maintenance mode'

- id: pbs-chunk-store-missing
  pattern: 'unable to open chunk store'
  appliesTo: [task, storage, journal]
  specificity: 84
  title: Datastore cannot be opened
  cause: "The backup server cannot open the datastore's directory. Its disk or share is probably not mounted, or has the wrong owner."
  nextStep: "Mount the datastore's disk on the backup server, and check that its files belong to the user backup."
  sample: 'Error: unable to open chunk store ''main'' at "/mnt/datastore/main/.chunks" - No such file or directory (os error 2)'

- id: pbs-namespace-missing
  pattern: 'namespace not found|namespace \S+ does not exist'
  appliesTo: [task, storage]
  specificity: 84
  title: Namespace not found
  cause: "The storage's namespace is missing in the datastore."
  nextStep: "Create the namespace on the backup server, or correct it in the storage's settings."
  sample: 'ERROR: backup connect failed: command error: namespace not found'

- id: pbs-group-locked
  pattern: 'unable to acquire (shared )?(backup group |snapshot )?lock on (backup group|snapshot)|another backup is already running|base snapshot is already locked|while creating locked backup group'
  appliesTo: [task]
  specificity: 82
  title: Backup group is in use
  cause: "Another operation on the backup server, such as a backup, sync or verification, holds the lock on this guest's backups."
  nextStep: "Wait for that task to finish on the backup server, and schedule the jobs so that they do not overlap."
  sample: 'Error: unable to acquire lock on backup group directory "/mnt/datastore/main/vm/102" - another backup is already running'

- id: pbs-timestamp-older
  pattern: 'backup timestamp is older than last backup'
  appliesTo: [task]
  specificity: 84
  title: Backup is older than the last one
  cause: "The backup server already has a backup with a later time for this ID. A clock is wrong, or another cluster backs up a guest with the same ID."
  nextStep: "Check the time synchronization of the node, and give each cluster its own namespace."
  sample: 'Error: backup timestamp is older than last backup.'

- id: pbs-connection-lost
  pattern: '(backup write data failed|pipelined request failed|HTTP/2\.0 connection failed|catalog upload error|protocol canceled|stream closed because of a broken pipe)'
  appliesTo: [task]
  specificity: 64
  title: Connection to the backup server was lost
  cause: "The connection to the backup server broke during the transfer."
  nextStep: "Read the task's log on the backup server. If it shows no error, check the network between both, including MTU, VPN and firewall timeouts."
  sample: 'ERROR: backup write data failed: command error: protocol canceled'

- id: pbs-chunk-damaged
  pattern: '(unable to (load|read) chunk|chunk.* (verification failed|wrong digest)|blob too small|Data blob has wrong CRC|detected chunk with wrong digest)'
  appliesTo: [task]
  specificity: 82
  title: Backup data is missing or damaged
  cause: "A chunk of this backup is missing or corrupted on the backup server."
  nextStep: "Verify the datastore and check the server's disks and memory. Restore from another backup, and create a new one if the guest still exists."
  sample: 'restore failed: store ''main'', unable to load chunk ''4f2a'' - No such file or directory (os error 2)'

- id: pbs-encryption-key
  pattern: 'no encryption key file found|missing key - manifest was created with key|wrong key - |manifest''s key .* does not match|wrong signature in manifest'
  appliesTo: [task]
  specificity: 84
  category: access
  title: Encryption key is missing or wrong
  cause: "The storage does not have the encryption key that this backup needs."
  nextStep: "Add the original key in the storage's Encryption tab. Save the current key first: backups that were encrypted with it cannot be read without it."
  sample: 'Error: missing key - manifest was created with key 12:34:56:78:9a:bc:de:f0'

- id: pbs-datastore-not-writable
  pattern: '(backup connect failed|inserting chunk|pipelined request failed).*(EACCES|EPERM|EROFS|Permission denied|Operation not permitted|Read-only file system)'
  appliesTo: [task]
  specificity: 80
  category: access
  title: Datastore is not writable
  cause: "The backup server cannot write to its own datastore directory, because of its permissions or a read-only mount."
  nextStep: "On the backup server, check that the datastore is mounted read-write and belongs to the user backup (UID 34)."
  sample: 'ERROR: VM 102 qmp command ''backup'' failed - backup connect failed: command error: Permission denied (os error 13)'

- id: pbs-previous-backup-unusable
  pattern: 'no previous backup found, cannot do incremental backup'
  appliesTo: [backup]
  specificity: 78
  title: Incremental backup has no base
  cause: "The VM tried an incremental backup, but the backup server could not provide the previous one."
  nextStep: "Verify the guest's last backup on the server. Stop and start the VM, so that the next backup reads its disks in full."
  sample: 'ERROR: VM 102 qmp command ''backup'' failed - backup register image failed: command error: no previous backup found, cannot do incremental backup'
