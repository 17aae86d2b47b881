import { act, cleanup, renderHook, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { useCameras } from './useCameras.ts'
import { resetStores } from '../../app/resetStores.ts'

afterEach(() => {
  cleanup()
  resetStores()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('cameras whose addresses are too old are not given, and those that are asked for then are', async () => {
  vi.useFakeTimers({ toFake: ['Date'] })
  mockFetch({
    'GET /api/cameras': [
      { status: 200, body: { version: 'old' } },
      { status: 200, body: { version: 'new' } },
    ],
  })
  const before = renderHook(() => useCameras())
  await waitFor(() => expect(before.result.current.value?.version).toBe('old'))
  before.unmount()
  vi.advanceTimersByTime(6 * 60_000)

  const { result } = renderHook(() => useCameras())
  expect(result.current.value).toBeNull()
  await act(async () => {})
  await waitFor(() => expect(result.current.value?.version).toBe('new'))
})
