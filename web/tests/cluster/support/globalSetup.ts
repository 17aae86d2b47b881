import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { TestProject } from 'vitest/node'
import { documented, startWithToken } from '../../support/documentedToken.ts'
import { admin, Server } from '../../support/stack.ts'
import { JarvisApi, type JarvisConnection } from './jarvisApi.ts'
import { removeOwnResources, requireNoForeignResources, type VmidRange } from './ownership.ts'
import { ProxmoxApi, type ProxmoxConnection, readCertificate } from './proxmoxApi.ts'
import { type ClusterResources, findResources } from './resources.ts'

export interface ContractSetup {
  readonly proxmox: ProxmoxConnection
  readonly jarvis: JarvisConnection
  readonly range: VmidRange
  readonly resources: ClusterResources
  readonly vmTemplate: number | null
  /** Null if Jarvis already had an approval passphrase, which the suite does not replace. */
  readonly passphrase: string | null
}

declare module 'vitest' {
  interface ProvidedContext {
    setup: ContractSetup
  }
}

interface Target {
  readonly url: string
  /** The administrator's token, with which the suite prepares and judges. */
  readonly token: string
  readonly jarvisToken: string
  readonly fingerprint: string | undefined
  readonly range: VmidRange
  readonly vmTemplate: number | null
}

type CleanupSteps = (() => Promise<unknown>)[]

const { env } = process
const readSecret = (file = ''): string => readFileSync(file, 'utf8').trim()
const hexDigits = (fingerprint: string): string => fingerprint.replaceAll(':', '').toUpperCase()

/** The cluster from the command line, or else a simulator. */
async function getTarget(cleanup: CleanupSteps): Promise<Target> {
  if (env.CONTRACT_CLUSTER) {
    const [first = 0, last = 0] = (env.CONTRACT_VMIDS ?? '').split('-').map(Number)
    return {
      url: new URL(env.CONTRACT_CLUSTER).origin,
      token: readSecret(env.CONTRACT_TOKEN_FILE),
      jarvisToken: readSecret(env.CONTRACT_JARVIS_TOKEN_FILE ?? env.CONTRACT_TOKEN_FILE),
      fingerprint: env.CONTRACT_FINGERPRINT,
      range: { first, last },
      vmTemplate: env.CONTRACT_VM_TEMPLATE ? Number(env.CONTRACT_VM_TEMPLATE) : null,
    }
  }

  const version = env.SIMULATED_PVE ?? '8'
  const agentRole = Number(version) >= 9 ? 'JarvisGuestCommands' : 'JarvisAgent'
  const roles = [`manage ${version}`, agentRole, 'JarvisDownloads', 'JarvisHa', 'JarvisInstallMedia']
  // The manual has no block for pools, because the settings page shows the commands of each family.
  const pools = [
    "pveum role add JarvisPools --privs 'Pool.Allocate,Pool.Audit'",
    "pveum acl modify /pool --roles JarvisPools --users jarvis@pve --tokens 'jarvis@pve!jarvis'",
  ]
  const simulator = await startWithToken(
    [...roles.map(documented), ...pools],
    '--scenario',
    'three-nodes',
    '--pve-version',
    version,
  )
  cleanup.push(simulator.stop)
  const { endpoints, token, pveumToken } = simulator.ready
  return {
    url: endpoints[0] ?? '',
    token,
    jarvisToken: pveumToken ?? '',
    fingerprint: undefined,
    range: { first: 9000, last: 9019 },
    vmTemplate: 900,
  }
}

async function getJarvis(range: VmidRange, cleanup: CleanupSteps): Promise<JarvisConnection> {
  const cluster = `contract-${randomUUID().slice(0, 8)}`
  if (env.CONTRACT_JARVIS) {
    return {
      url: new URL(env.CONTRACT_JARVIS).origin,
      password: readSecret(env.CONTRACT_PASSWORD_FILE),
      cluster,
    }
  }

  const server = await Server.start([], {
    Jarvis__RestoreDrills__MinVmid: String(range.last),
    Jarvis__RestoreDrills__MaxVmid: String(range.last),
    Jarvis__Memory__ModelFolder: '',
  })
  cleanup.push(() => server.stop())
  return { url: server.url, password: admin.password, cluster }
}

async function setPassphrase(
  jarvis: JarvisApi,
  password: string,
  cleanup: CleanupSteps,
): Promise<string | null> {
  if ((await jarvis.request<{ set: boolean }>('GET', '/api/keyword')).set) {
    return null
  }
  const passphrase = randomUUID()
  await jarvis.request('PUT', '/api/keyword', { password, keyword: passphrase })
  cleanup.push(() => jarvis.request('PUT', '/api/keyword', { password, keyword: null }))
  return passphrase
}

async function prepare(cleanup: CleanupSteps): Promise<ContractSetup> {
  const { url, token, jarvisToken, range, vmTemplate, fingerprint: expected } = await getTarget(cleanup)
  const certificate = await readCertificate(url)
  const fingerprint = certificate.fingerprint256
  if (expected !== undefined && hexDigits(expected) !== hexDigits(fingerprint)) {
    throw new Error(`The certificate of ${url} has the fingerprint ${fingerprint}, not ${expected}.`)
  }

  const proxmoxConnection = { url, token, certificate: certificate.toString() }
  const proxmox = new ProxmoxApi(proxmoxConnection)
  const resources = await findResources(proxmox)
  process.stdout.write(
    `Proxmox VE ${resources.release}, node ${resources.node}, certificate ${fingerprint}\n`,
  )
  await requireNoForeignResources(proxmox, range)
  await removeOwnResources(proxmox, range)
  cleanup.push(() => removeOwnResources(proxmox, range))

  const jarvisConnection = await getJarvis(range, cleanup)
  const jarvis = new JarvisApi(jarvisConnection)
  const key = jarvisConnection.cluster
  await jarvis.request('POST', '/api/clusters', { key, address: url, token: jarvisToken, fingerprint })
  cleanup.push(() => jarvis.request('DELETE', `/api/clusters/${key}`))
  // "Notify": Jarvis raises alerts, but applies no fixes to the cluster's other guests.
  await jarvis.request('PUT', '/api/monitor/autonomy', { cluster: key, level: 1 })
  const passphrase = await setPassphrase(jarvis, jarvisConnection.password, cleanup)
  return { proxmox: proxmoxConnection, jarvis: jarvisConnection, range, resources, vmTemplate, passphrase }
}

/** Runs every step, newest first. Vitest only prints an error of the teardown, so this sets the exit code. */
async function cleanUp(steps: CleanupSteps): Promise<void> {
  for (const step of steps.toReversed()) {
    try {
      await step()
    } catch (error) {
      process.stderr.write(`Cleanup failed: ${(error as Error).message}\n`)
      process.exitCode = 1
    }
  }
}

export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const cleanup: CleanupSteps = []
  try {
    project.provide('setup', await prepare(cleanup))
  } catch (error) {
    await cleanUp(cleanup)
    throw error
  }
  return () => cleanUp(cleanup)
}
