import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { useNoticeStore } from '../../../lib/noticeStore.ts'
import { withdrawOwnRequest } from './withdrawOwnRequest.tsx'

afterEach(() => vi.unstubAllGlobals())

it('reports only a request that may still be pending, and offers another attempt', async () => {
  const requests = mockFetch({
    'POST /api/approvals/decided/withdraw': problemResponse(409, 'DENY_REPLAY', 'No pending request.'),
    'POST /api/approvals/one/withdraw': [
      problemResponse(503, 'BUSY', 'The database is locked.'),
      { status: 204 },
    ],
  })
  const getNotices = () => useNoticeStore.getState().notices

  withdrawOwnRequest('decided')
  withdrawOwnRequest('one')

  await vi.waitFor(() => expect(getNotices().map(({ id }) => id)).toEqual(['withdraw one']))
  expect(getNotices()[0]?.description).toContain('The database is locked.')
  getNotices()[0]?.action?.onClick()
  await vi.waitFor(() => expect(requests).toHaveLength(3))
})
