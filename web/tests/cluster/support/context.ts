import { inject } from 'vitest'
import { JarvisApi } from './jarvisApi.ts'
import { ProxmoxApi } from './proxmoxApi.ts'

export const setup = inject('setup')
export const resources = setup.resources
export const proxmox = new ProxmoxApi(setup.proxmox)
export const jarvis = new JarvisApi(setup.jarvis)

export interface Items<T> {
  readonly items: readonly T[]
}

/** Returns the rows of a tool that lists something. */
export async function listWith<T = Record<string, unknown>>(tool: string, args = {}): Promise<readonly T[]> {
  return (await jarvis.run<Items<T>>(tool, args)).items
}

/** Returns one field of each row, sorted. */
export const pluck = <T, K extends keyof T>(rows: readonly T[], field: K): T[K][] =>
  rows.map((row) => row[field]).sort()
