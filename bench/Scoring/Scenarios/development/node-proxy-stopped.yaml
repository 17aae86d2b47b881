description: The web interface of a node does not open.
target: node/pve1
symptom: unreachable
at: Mar 09 14:00:00
expect: { cause: node-service, mentions: [pveproxy] }
nodes: [{ name: pve1, stopped_services: [pveproxy] }]
