import type { MemoryEntry, MemoryPage, MemoryTier } from '../contract/rest.gen.ts'
import { path } from '../lib/match.ts'
import { order, request, text } from './request.ts'

const at = (id: number, ...rest: readonly string[]) => path('api', 'memory', String(id), ...rest)

export const memories = (tier: MemoryTier | null, search: string): Promise<MemoryPage> =>
  request('/api/memory', { query: { tier, search: search === '' ? null : search } })

export const accept = (id: number): Promise<void> => order(at(id, 'accept'), { method: 'POST' })

export const edit = (id: number, words: string): Promise<MemoryEntry> =>
  request(at(id), { method: 'PATCH', body: { text: words } })

export const forget = (id: number): Promise<void> => order(at(id), { method: 'DELETE' })

export const restore = (id: number): Promise<void> => order(at(id, 'restore'), { method: 'POST' })

export const forgetAll = (): Promise<void> => order('/api/memory', { method: 'DELETE' })

export const exported = (): Promise<string> => text('/api/memory/export', {})
