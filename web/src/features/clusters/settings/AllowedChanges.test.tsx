import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ClusterListing, SettingFamilyView } from '../../../contract/rest.gen.ts'
import { useClusterListStore } from '../clusterListStore.ts'
import AllowedChanges from './AllowedChanges.tsx'

const PATH = '/api/clusters/lab/setting-families'
const pools: SettingFamilyView = {
  family: 'pools',
  title: 'Pools',
  enabled: false,
  access: 'missing',
  privileges: ['Pool.Allocate'],
  risks: ['Pool.Allocate also allows more.'],
  commands: ['pveum role add JarvisPools --privs Pool.Allocate'],
}
const listed = (change: Partial<SettingFamilyView> = {}, error: string | null = null) => ({
  status: 200,
  body: { families: [{ ...pools, ...change }], error },
})

beforeEach(() => useClusterListStore.setState({ list: [{ key: 'lab', name: 'Lab' } as ClusterListing] }))
afterEach(() => vi.unstubAllGlobals())

it('turns a family on, and has the commands and their risk under Details', async () => {
  const requests = mockFetch({
    [`GET ${PATH}`]: [listed(), listed({ enabled: true })],
    [`PUT ${PATH}`]: { status: 200, body: {} },
  })
  renderWithProviders(<AllowedChanges />)
  fireEvent.click(await screen.findByRole('switch', { name: /Pools/ }))

  await waitFor(() => expect(screen.getByText('Privileges missing').dataset.tone).toBe('warn'))
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({ family: 'pools', enabled: true })
  const details = screen.getByText(/^pveum role add/).closest('details')
  expect(details?.open).toBe(false)
  expect(details?.textContent).toContain('Pool.Allocate also allows more.')
})

it('leaves the switch off after a refusal, and does not show unread privileges as granted', async () => {
  mockFetch({
    [`GET ${PATH}`]: listed({ access: 'unknown' }, 'The cluster is unreachable.'),
    [`PUT ${PATH}`]: problemResponse(503, 'DATABASE_UNAVAILABLE', 'The database is unavailable.'),
  })
  renderWithProviders(<AllowedChanges />)
  fireEvent.click(await screen.findByRole('switch', { name: /Pools/ }))

  expect((await screen.findByRole('alert')).textContent).toContain('database is unavailable')
  expect(screen.getByRole('switch')).toHaveProperty('checked', false)
  expect(screen.getByText('Privileges unknown')).toBeTruthy()
  expect(screen.getByText(/The cluster is unreachable/)).toBeTruthy()
})
