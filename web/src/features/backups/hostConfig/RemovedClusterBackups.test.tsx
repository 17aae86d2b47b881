import { cleanup, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { RemovedClusterBackups } from './RemovedClusterBackups.tsx'

const node = (cluster: string) => ({
  cluster,
  node: 'pve1',
  canBackUp: false,
  error: null,
  versions: [
    { id: 1, cluster, node: 'pve1', createdAt: '2026-06-01T00:00:00Z', checkedAt: '2026-06-01T00:00:00Z' },
  ],
})

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('lists only the backups of clusters that are gone', async () => {
  mockFetch({
    'GET /api/clusters': { status: 200, body: [{ key: 'lab', name: 'Lab', origin: 'added', paused: false }] },
    'GET /api/host-config/nodes': { status: 200, body: [node('lab'), node('old')] },
  })
  renderWithProviders(<RemovedClusterBackups />)
  expect(await screen.findByText('old/pve1')).toBeTruthy()
  expect(screen.queryByText('lab/pve1')).toBeNull()
})
