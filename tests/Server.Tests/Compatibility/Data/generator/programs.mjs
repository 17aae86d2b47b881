// Starts the release's programs in a temporary folder, and ends them when the generator exits.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { clock, until } from './clock.mjs'
import { HOST, PROXMOX, PROXMOX_TOKEN, passwords, SERVER, SERVER_PORT } from './settings.mjs'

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

export async function stop(child, signal = 'SIGTERM') {
  child.kill(signal)
  await once(child, 'exit')
}

export function createDataFolder() {
  fs.mkdirSync(data, { mode: 0o700 })
  fs.writeFileSync(path.join(data, 'admin-password'), `${passwords.admin}\n`, { mode: 0o600 })
}

/** Returns the recovery key that the backup needs. */
export function saveBackup(output) {
  const archive = path.join(output, 'backup.tar.gz')
  fs.rmSync(archive, { force: true })
  execFileSync(path.join(bin, 'Jarvis.Server'), ['backup', archive, '--data', data])
  return fs.readFileSync(path.join(data, 'recovery.key'), 'utf8').trim()
}

export function saveFolders(output) {
  const archive = path.join(output, 'data-folder.tar.gz')
  execFileSync('tar', ['-czf', archive, '-C', data, '--exclude', '*.cache', '.'])
  execFileSync('tar', ['-czf', path.join(output, 'simulator-certificates.tar.gz'), '-C', simulatorData, '.'])
}

export function saveExpected(output, expected) {
  fs.writeFileSync(path.join(output, 'expected.json'), `${JSON.stringify(expected, null, 2)}\n`)
}

export async function startServer(address, otherSettings = {}) {
  const settings = {
    'Server:Address': address,
    'Server:Port': SERVER_PORT,
    'Data:Folder': data,
    'Auth:AdminPasswordFile': path.join(data, 'admin-password'),
    'Auth:AccessMinutes': 60,
    'Agent:Claude:KeyVariable': '',
    'Demo:SmartHome': true,
    'Demo:ClockSpeed': clock.speed,
    'Demo:ClockOrigin': new Date(clock.origin).toISOString(),
    'Safety:PlanSeconds': 120,
    'Terminal:Record': true,
    'Wake:Nodes:0:Address': HOST,
    'Logging:Console:LogLevel:Default': 'Error',
    ...otherSettings,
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

export async function startSimulator({ address = PROXMOX, folder = '', nutPort = 0 } = {}) {
  const simulator = start(path.join(bin, 'Jarvis.Simulator'), [
    ...['--scenario', 'three-nodes', '--listen', address, '--single-endpoint', '--admin-port', '0'],
    ...['--token', PROXMOX_TOKEN, '--data', path.join(simulatorData, folder)],
    ...['--pbs-port', '0', '--nut-port', `${nutPort}`],
    ...['--speed', `${clock.speed}`, '--clock-origin', new Date(clock.origin).toISOString()],
  ])
  const [line] = await once(createInterface(simulator.stdout), 'line')
  return { ...JSON.parse(line), process: simulator }
}
