import type { ClearMemoriesResponse, MemoryEntry, MemoryPage, MemoryTier } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export const getMemories = (tier: MemoryTier | null, search: string): Promise<MemoryPage> =>
  api.get('/api/memory', { query: { tier, search: search === '' ? null : search } })

export const acceptMemory = (id: number): Promise<void> =>
  api.post('/api/memory/{id}/accept', { path: { id } })

export const updateMemory = (id: number, text: string): Promise<MemoryEntry> =>
  api.patch('/api/memory/{id}', { path: { id }, body: { text } })

export const deleteMemory = (id: number): Promise<void> => api.delete('/api/memory/{id}', { path: { id } })

export const restoreMemory = (id: number): Promise<void> =>
  api.post('/api/memory/{id}/restore', { path: { id } })

export const deleteAllMemories = (): Promise<ClearMemoriesResponse> => api.delete('/api/memory')

export const exportMemories = (): Promise<string> =>
  api.send('get', '/api/memory/export').then((response) => response.text())
