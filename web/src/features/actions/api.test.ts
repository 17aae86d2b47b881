import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { getApprovals } from '../safety/api.ts'

afterEach(() => vi.unstubAllGlobals())

it('leaves proposed fixes out of the approval requests', async () => {
  mockFetch({ 'GET /api/approvals?all=false': { status: 200, body: [{ id: 'fix-1' }, { id: 'one' }] } })
  expect(await getApprovals()).toEqual([{ id: 'one' }])
})
