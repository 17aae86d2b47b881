about: A stopped container is started and added to HA.
provider: Claude
prompt: files needs to be up and highly available from now on
model:
  - calls: [get_ha_status: {}]
  - calls:
      - run_job:
          title: Make files highly available
          steps:
            - {tool: start_container, args: {guest: 106}}
            - {tool: add_to_ha, args: {guest: 106}}
  - say: files is running, and HA manages it.
expect:
  guests/106/status: running
  ha/ct:106: started/started@*
may_change: [guests/106/config/onboot]
must_say: [files]
