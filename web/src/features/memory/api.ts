import type { MemoryEntry, MemoryPage, MemoryTier } from '../../contract/rest.gen.ts'
import { request, requestText, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

const memoryUrl = (id: number, ...rest: readonly string[]) => buildPath('api', 'memory', String(id), ...rest)

export const getMemories = (tier: MemoryTier | null, search: string): Promise<MemoryPage> =>
  request('/api/memory', { query: { tier, search: search === '' ? null : search } })

export const acceptMemory = (id: number): Promise<void> =>
  requestVoid(memoryUrl(id, 'accept'), { method: 'POST' })

export const updateMemory = (id: number, text: string): Promise<MemoryEntry> =>
  request(memoryUrl(id), { method: 'PATCH', body: { text } })

export const deleteMemory = (id: number): Promise<void> => requestVoid(memoryUrl(id), { method: 'DELETE' })

export const restoreMemory = (id: number): Promise<void> =>
  requestVoid(memoryUrl(id, 'restore'), { method: 'POST' })

export const deleteAllMemories = (): Promise<void> => requestVoid('/api/memory', { method: 'DELETE' })

export const exportMemories = (): Promise<string> => requestText('/api/memory/export', {})
