// Starts the release's programs in a temporary folder, and ends them when the generator exits.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { clock, until } from './clock.mjs'
import { HOST, PROXMOX, PROXMOX_TOKEN, SERVER, SERVER_PORT, SSH_PORT } from './settings.mjs'

export const bin = path.resolve(process.argv[2])
export const work = fs.mkdtempSync(path.join(os.tmpdir(), 'jarvis-fixture-'))
export const data = path.join(work, 'data')
export const simulatorData = path.join(work, 'simulator')

const children = new Set()
process.on('exit', () => {
  for (const child of children) {
    child.kill('SIGKILL')
  }
  fs.rmSync(work, { recursive: true, force: true })
})

export function start(program, args) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  children.add(child)
  child.on('exit', () => children.delete(child))
  return child
}

export async function stop(child) {
  child.kill('SIGTERM')
  await once(child, 'exit')
}

export async function startServer(address) {
  const settings = {
    'Server:Address': address,
    'Server:Port': SERVER_PORT,
    'Data:Folder': data,
    'Auth:AdminPasswordFile': path.join(data, 'admin-password'),
    'Auth:AccessMinutes': 60,
    'Agent:Claude:KeyVariable': '',
    'Demo:ClockSpeed': clock.speed,
    'Demo:ClockOrigin': new Date(clock.origin).toISOString(),
    'Safety:PlanSeconds': 120,
    'Terminal:Record': true,
    'Ssh:Hosts:0:Cluster': 'lab',
    'Ssh:Hosts:0:Node': 'pve1',
    'Ssh:Hosts:0:Address': HOST,
    'Ssh:Hosts:0:Port': SSH_PORT,
    'Ssh:Hosts:0:KeyFile': path.join(work, 'client-key'),
    'Wake:Nodes:0:Address': HOST,
    'Logging:Console:LogLevel:Default': 'Error',
  }
  const server = start(
    path.join(bin, 'Jarvis.Server'),
    Object.entries(settings).map(([key, value]) => `--${key}=${value}`),
  )
  server.stdout.pipe(process.stderr)
  // Any answer will do: with TLS, the server answers plain HTTP with 400.
  await until('the server', () => fetch(`http://${SERVER}/api/health/ready`).catch(() => null))
  return server
}

export async function startSimulator() {
  const simulator = start(path.join(bin, 'Jarvis.Simulator'), [
    ...['--scenario', 'three-nodes', '--listen', PROXMOX, '--single-endpoint', '--admin-port', '0'],
    ...['--token', PROXMOX_TOKEN, '--data', simulatorData, '--pbs-port', '0'],
    ...['--speed', `${clock.speed}`, '--clock-origin', new Date(clock.origin).toISOString()],
  ])
  return JSON.parse((await once(createInterface(simulator.stdout), 'line'))[0])
}
