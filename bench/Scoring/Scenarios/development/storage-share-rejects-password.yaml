description: A CIFS share cannot be mounted with its old password. Its server is up.
target: storage/media
symptom: storage-error
at: May 06 12:30:00
expect: { cause: storage-error, mentions: [media, credentials] }
nodes:
  - name: pve1
    journal: |
      May 06 12:29:50 pve1 kernel: CIFS: Status code returned 0xc000006d STATUS_LOGON_FAILURE
      May 06 12:29:50 pve1 pvestatd[1500]: mount error: Refer to the mount.cifs(8) manual page (e.g. man mount.cifs)
storages: [{ name: media, type: cifs, server: 10.0.0.7, available: false }]
