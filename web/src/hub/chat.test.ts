import { expect, it, vi } from 'vitest'
import { conversation } from '../api/chat.ts'
import type { ChatConversation } from '../contract/rest.gen.ts'
import { useChats } from '../stores/chat.ts'
import { read } from './chat.ts'

vi.mock('../api/chat.ts')

it('an answer that is over is not brought back by an older look at its conversation', async () => {
  const waiting: ((seen: ChatConversation) => void)[] = []
  vi.mocked(conversation).mockImplementation(() => new Promise((resolve) => waiting.push(resolve)))
  const [older, newer] = [read('s1'), read('s1')]
  waiting[1]?.({ id: 's1', lines: [], runId: null })
  await newer
  waiting[0]?.({ id: 's1', lines: [], runId: 'r1' })
  await older
  expect(useChats.getState().talks).toEqual({ s1: { lines: [], refusal: null } })
  expect(useChats.getState().live).toEqual({})
})
