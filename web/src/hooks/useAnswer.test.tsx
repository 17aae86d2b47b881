import { act, cleanup, renderHook } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { resetStores } from '../app/resetStores.ts'
import { useAnswers } from './answers.ts'
import { useAnswer } from './useAnswer.ts'

const asked: ((value: string) => void)[] = []
const load = () => new Promise<string>((resolve) => void asked.push(resolve))
const settle = (i: number, value: string) => act(async () => asked[i]?.(value))

beforeEach(() => {
  asked.length = 0
  resetStores()
  vi.useFakeTimers({ toFake: ['Date'] })
})
afterEach(() => {
  cleanup()
  vi.useRealTimers()
})

it('an answer that was under way does not reach the next user of the screen', async () => {
  const { unmount } = renderHook(() => useAnswer('sessions', load))
  unmount()
  resetStores()
  await settle(0, 'of the one before')
  expect(useAnswers.getState().all).toEqual({})
})

it('what is forgotten while it is looked at is asked for anew', async () => {
  const { result } = renderHook(() => useAnswer('sessions', load))
  await settle(0, 'of the cluster before')
  act(() => resetStores())
  expect(result.current).toMatchObject({ value: null, busy: true })
  await settle(1, 'of the one now')
  expect(result.current).toMatchObject({ value: 'of the one now', busy: false })
})

it('a late answer does not take the place of a newer one', async () => {
  const { result } = renderHook(() => useAnswer('sessions', load))
  vi.advanceTimersByTime(1_000)
  act(() => result.current.reload())
  await settle(1, 'newer')
  await settle(0, 'older')
  expect(result.current.value).toBe('newer')
})
