description: A memory module reported an uncorrected error during the night. A failed login imitates a disk error.
target: node/pve1
symptom: unspecified
at: May 08 12:30:00
expect: { cause: known-error, mentions: [RAM] }
nodes:
  - name: pve1
    journal: |
      May 08 01:10:00 pve1 kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0
      May 08 12:20:00 pve1 sshd[9100]: Invalid user nvme0: controller is down from 192.0.2.9 port 40100
