import { expect, it, vi } from 'vitest'
import { getConversation } from './api.ts'
import type { ChatConversation } from '../../contract/rest.gen.ts'
import { useChatStore } from './store.ts'
import { loadConversation } from './live.ts'

vi.mock('./api.ts')

it('an answer that is over is not brought back by an older look at its conversation', async () => {
  const waiting: ((seen: ChatConversation) => void)[] = []
  vi.mocked(getConversation).mockImplementation(() => new Promise((resolve) => waiting.push(resolve)))
  const [older, newer] = [loadConversation('s1'), loadConversation('s1')]
  waiting[1]?.({ id: 's1', lines: [], runId: null })
  await newer
  waiting[0]?.({ id: 's1', lines: [], runId: 'r1' })
  await older
  expect(useChatStore.getState().conversations).toEqual({ s1: { lines: [], refusal: null } })
  expect(useChatStore.getState().streamingReplies).toEqual({})
})
