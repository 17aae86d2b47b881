import { QueryClientProvider } from '@tanstack/react-query'
import { act, cleanup, renderHook, waitFor } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { queryClient } from '../../lib/api/queryClient.ts'
import { useCameras } from './useCameras.ts'

const wrapper = ({ children }: { children: ReactNode }) => (
  <QueryClientProvider client={queryClient}>{children}</QueryClientProvider>
)

afterEach(() => {
  cleanup()
  queryClient.clear()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('does not return cameras whose image URLs have expired', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  mockFetch({
    'GET /api/cameras': [
      { status: 200, body: { version: 'old' } },
      { status: 200, body: { version: 'new' } },
    ],
  })
  const before = renderHook(() => useCameras(), { wrapper })
  await waitFor(() => expect(before.result.current.data?.version).toBe('old'))
  before.unmount()
  vi.advanceTimersByTime(6 * 60_000)

  const { result } = renderHook(() => useCameras(), { wrapper })
  expect(result.current.data).toBeUndefined()
  await act(async () => {})
  await waitFor(() => expect(result.current.data?.version).toBe('new'))
})
