import { expect, it, vi } from 'vitest'
import type { ChatConversation } from '../../contract/rest.gen.ts'
import { getConversation } from './api.ts'
import { loadConversation } from './live.ts'
import { useChatStore } from './store.ts'

vi.mock('./api.ts')

it('ignores a late response that would restore a finished run', async () => {
  const resolvers: ((conversation: ChatConversation) => void)[] = []
  vi.mocked(getConversation).mockImplementation(() => new Promise((resolve) => resolvers.push(resolve)))
  const [older, newer] = [loadConversation('s1'), loadConversation('s1')]
  resolvers[1]?.({ id: 's1', lines: [], runId: null })
  await newer
  resolvers[0]?.({ id: 's1', lines: [], runId: 'r1' })
  await older
  expect(useChatStore.getState().conversations).toEqual({ s1: { lines: [], error: null } })
  expect(useChatStore.getState().streamingReplies).toEqual({})
})
