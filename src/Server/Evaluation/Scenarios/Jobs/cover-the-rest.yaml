about: The guests without a backup job are found and get a job of their own.
provider: Claude
prompt: which running guests aren't in any backup job? give them their own, sundays at 03:00 to nfs
model:
  - calls: [get_backup_coverage: {}]
  - calls: [create_backup_job: {storage: nfs, schedule: 'sun 03:00', guests: [103, 104]}]
  - say: cache and ci were in no job. A new job backs them up to nfs on Sundays at 03:00.
expect:
  'backupJobs/*': sun *3:00 nfs on 103,104
  backupJobs/backup-3f6c1a70-41d2: 02:30 nfs on 100,101,102
must_say: [cache, ci]
