import { exec } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { request } from '@playwright/test'
import type { Resource } from '../support/proxmox.ts'
import { Simulator } from '../support/stack.ts'

/** The cluster of the journey, and the guest that it crashes. */
export interface TargetCluster {
  readonly url: string
  readonly token: string
  readonly vmid: number
  crashGuest(): Promise<unknown>
  stop(): Promise<void>
}

function requireVariable(name: string): string {
  const value = process.env[name]
  if (!value) {
    throw new Error(`JOURNEY_CLUSTER_URL also needs ${name}; see docs/development/testing.md.`)
  }
  return value
}

/** Returns the cluster that the environment names, or starts a simulator. */
export async function openTargetCluster(): Promise<TargetCluster> {
  const url = process.env.JOURNEY_CLUSTER_URL
  if (url) {
    const command = requireVariable('JOURNEY_CRASH_COMMAND')
    return {
      url,
      token: readFileSync(requireVariable('JOURNEY_TOKEN_FILE'), 'utf8').trim(),
      vmid: Number(requireVariable('JOURNEY_GUEST')),
      crashGuest: () => promisify(exec)(command, { timeout: 60_000 }),
      stop: async () => {},
    }
  }
  const simulator = await Simulator.start('--scenario', 'three-nodes')
  return {
    url: simulator.ready.endpoints[0] ?? '',
    token: simulator.ready.token,
    vmid: 102,
    crashGuest: () => simulator.injectFault('guest-crash', '102'),
    stop: simulator.stop,
  }
}

/** Reads the guest from Proxmox itself, without Jarvis. */
export async function readGuest({
  url,
  token,
  vmid,
}: TargetCluster): Promise<{ name: string; status: string }> {
  const api = await request.newContext({
    ignoreHTTPSErrors: true,
    extraHTTPHeaders: { authorization: `PVEAPIToken=${token}` },
    failOnStatusCode: true,
  })
  const read = async (path: string) =>
    (await (await api.get(new URL(`/api2/json${path}`, url).href)).json()).data
  try {
    const guest = ((await read('/cluster/resources?type=vm')) as Resource[]).find(
      (resource) => resource.vmid === vmid,
    )
    if (!guest) {
      throw new Error(`The cluster has no guest ${vmid}, or the token cannot see it.`)
    }
    return await read(`/nodes/${guest.node}/${guest.type}/${vmid}/status/current`)
  } finally {
    await api.dispose()
  }
}
