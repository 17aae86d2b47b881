about: A guest is added to a backup job and gets its first backup at once.
provider: Claude
prompt: add cache to the nightly backup, and I'd like one right now too
model:
  - calls: [get_backup_jobs: {}]
  - calls:
      - add_to_backup_job: {job: backup-3f6c1a70-41d2, guests: [103]}
      - backup_guest: {guest: 103, storage: nfs}
  - say: cache is in the nightly job, and has its first backup on nfs.
expect:
  backupJobs/backup-3f6c1a70-41d2: 02:30 nfs on 100,101,102,103
  'storages/*/volumes/backup * lxc/103 *': added
must_say: [cache]
must_read: [backup-3f6c1a70-41d2]
