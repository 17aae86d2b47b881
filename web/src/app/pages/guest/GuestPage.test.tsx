// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { clusterFromView } from '../../../features/clusters/clusterState.ts'
import { setCluster } from '../../../features/clusters/store.ts'
import GuestPage from './GuestPage.tsx'

const GUEST = 'GET /api/clusters/lab/guests/100'
const ok = (body: unknown) => ({ status: 200, body })

beforeEach(() => {
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
  mockFetch({
    [`${GUEST}/pending`]: ok({
      notes: '<b>Primary</b>',
      entries: [{ key: 'memory', value: '4096', pending: '8192', pendingDelete: false }],
    }),
    [`${GUEST}/system`]: ok({
      addresses: [{ interface: 'eth0', address: '192.0.2.1', prefix: 24 }],
      addressesReason: null,
      fileSystems: [],
      fileSystemsReason: null,
    }),
    [`${GUEST}/snapshots`]: ok([{ name: 'jarvis-1', parent: null, at: null, memory: false, current: false }]),
    [`${GUEST}/backups`]: ok({ items: [], unread: [{ storage: 'nfs', reason: 'Offline.' }] }),
    'GET /api/clusters/lab/proxmox-link?target=guest%2F100': ok({ url: 'https://pve.test:8006/' }),
  })
})

afterEach(() => vi.unstubAllGlobals())

it.each([
  ['', ['<b>Primary</b>', '192.0.2.1/24', '1 pending change', 'Open in Proxmox']],
  ['config', ['4.0 GiB', 'Pending', '8.0 GiB']],
  ['snapshots', ['jarvis-1', 'Automatic']],
  ['backups', ['Storage nfs (Lab): Offline.', 'No backups on the readable storages']],
  ['other', ['The guest page has no tab “other”.']],
])('renders the tab "%s"', async (tab, texts) => {
  renderWithProviders(<GuestPage cluster="lab" params={{ vmid: '100', tab }} />, {
    path: `/c/lab/guest/100/${tab}`,
  })
  for (const text of texts) {
    expect(await screen.findByText(text)).toBeTruthy()
  }
})
