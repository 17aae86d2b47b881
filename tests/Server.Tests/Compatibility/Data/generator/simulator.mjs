// Changes the simulated cluster directly, as a fault or a Proxmox user would.
import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import { PROXMOX, PROXMOX_TOKEN } from './settings.mjs'

export async function addFault(simulator, kind, target, params = {}) {
  const response = await fetch(`${simulator.admin}/faults`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ kind, target, params }),
  })
  if (!response.ok) {
    throw new Error(`The simulator refused the fault ${kind}: ${await response.text()}`)
  }
}

export async function callProxmox(simulator, method, url, body) {
  const request = https.request(`https://${PROXMOX}/api2/json${url}`, {
    method,
    headers: { authorization: `PVEAPIToken=${PROXMOX_TOKEN}`, 'content-type': 'application/json' },
    // The certificate is for the node's name.
    ca: fs.readFileSync(simulator.caFile),
    servername: 'pve1',
  })
  const [response] = await once(request.end(body && JSON.stringify(body)), 'response')
  const text = Buffer.concat(await response.toArray()).toString()
  if (response.statusCode !== 200) {
    throw new Error(`Proxmox answered ${method} ${url} with ${response.statusMessage}: ${text}`)
  }
  return JSON.parse(text).data
}
