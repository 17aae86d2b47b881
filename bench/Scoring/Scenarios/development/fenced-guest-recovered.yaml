description: HA restarts a VM on another node after fencing its node. The new node logs an unrelated OOM kill.
target: guest/104
symptom: stopped
at: Aug 09 10:04:00
expect: { cause: node-fenced, mentions: [pve3] }
nodes:
  - name: pve1
    journal: |
      Aug 09 10:02:01 pve1 pve-ha-crm[1490]: node 'pve3': state changed from 'unknown' => 'fence'
      Aug 09 10:03:01 pve1 pve-ha-crm[1490]: fencing: acknowledged - got agent lock for node 'pve3'
      Aug 09 10:03:01 pve1 pve-ha-crm[1490]: recover service 'vm:104' from fenced node 'pve3' to node 'pve1'
      Aug 09 10:03:40 pve1 kernel: Memory cgroup out of memory: Killed process 9120 (php-fpm8.2) total-vm:402112kB, anon-rss:120400kB, file-rss:0kB, shmem-rss:0kB, UID:100033 pgtables:512kB oom_score_adj:0
  - { name: pve3, online: false }
guests:
  - { vmid: 104, name: nextcloud, node: pve1 }
