import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ClusterOrigin } from '../../../contract/hubs.gen.ts'
import ClusterSettings from './ClusterSettings.tsx'

const listing = (key: string, origin: ClusterOrigin) => ({ key, name: key, origin, paused: false })
const settings = {
  key: 'lab',
  name: 'Lab',
  origin: 'added',
  paused: false,
  endpoints: ['https://10.0.0.1:8006'],
  fingerprints: [],
  tokenId: 'jarvis@pve!screen',
  cadenceSeconds: 10,
}
const button = (name: string) => screen.queryByRole('button', { name })
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it.each(['configuration', 'demo'] as const)(
  'does not offer a second demo when the origin of the first is %s',
  async (origin) => {
    mockFetch({ 'GET /api/clusters': { status: 200, body: [listing('demo', origin)] } })
    renderWithProviders(<ClusterSettings />)
    expect(await screen.findByRole('button', { name: 'Pause demo' })).toBeTruthy()
    expect(button('Start demo')).toBeNull()
  },
)

it('offers a demo when only a real cluster exists', async () => {
  mockFetch({ 'GET /api/clusters': { status: 200, body: [listing('lab', 'added')] } })
  renderWithProviders(<ClusterSettings />)
  expect(await screen.findByRole('button', { name: 'Start demo' })).toBeTruthy()
})

it('sends only the changed fields and keeps the input after an error', async () => {
  const requests = mockFetch({
    'GET /api/clusters': { status: 200, body: [listing('lab', 'added')] },
    'GET /api/clusters/lab/settings': { status: 200, body: settings },
    'PATCH /api/clusters/lab': [
      problemResponse(422, 'PROXMOX_REFUSED', 'The token is invalid.'),
      { status: 200, body: { ...settings, name: 'Home' } },
    ],
  })
  renderWithProviders(<ClusterSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Edit lab' }))
  await screen.findByText('https://10.0.0.1:8006')
  fill('Name', ' Home ')
  fill('New token', 'jarvis@pve!screen=0a1b2c3d-1111-2222-3333-0123456789ab')
  fireEvent.click(screen.getByText('Save'))
  expect((await screen.findByRole('alert')).textContent).toContain('The token is invalid')
  expect(screen.getByLabelText<HTMLInputElement>('Name').value).toBe(' Home ')
  fireEvent.click(screen.getByText('Save'))
  await vi.waitFor(() => expect(screen.queryByLabelText('New token')).toBeNull())
  const sent = requests.filter(({ method }) => method === 'PATCH').map(({ body }) => body)
  const change = { name: 'Home', token: 'jarvis@pve!screen=0a1b2c3d-1111-2222-3333-0123456789ab' }
  expect(sent).toEqual([change, change])
})

const removal = {
  deleted: ['Schedules and their runs'],
  optional: [{ id: 'host-config-backups', description: 'Host configuration backups' }],
  kept: ['Events'],
}

it.each([
  [false, 'DELETE /api/clusters/lab', 'Host configuration backupsEvents'],
  [true, 'DELETE /api/clusters/lab?alsoDelete=host-config-backups', 'Events'],
])('lists what a removal deletes, with optional data selected: %s', async (selected, request, kept) => {
  mockFetch({
    'GET /api/clusters': { status: 200, body: [listing('lab', 'added')] },
    'GET /api/clusters/lab/removal': { status: 200, body: removal },
    'GET /api/references?kind=cluster&id=lab': {
      status: 200,
      body: [{ setting: 'Routing rule Night', effect: 'It will be deleted.' }],
    },
    [request]: { status: 204 },
  })
  renderWithProviders(<ClusterSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Remove lab' }))
  const deleted = await screen.findByRole('list', { name: 'Will be deleted' })
  expect((await screen.findByRole('list', { name: 'Affected settings' })).textContent).toBe(
    'Routing rule Night: It will be deleted.',
  )
  if (selected) {
    fireEvent.click(screen.getByLabelText('Also delete: Host configuration backups'))
  }
  expect(deleted.textContent).toContain('Schedules and their runs')
  expect(deleted.textContent.includes('Host configuration backups')).toBe(selected)
  expect(screen.getByRole('list', { name: 'Will be kept' }).textContent).toBe(kept)
  fireEvent.click(screen.getByRole('button', { name: 'Remove cluster' }))
  await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
})

it('asks for the password when the server needs a recent sign-in to delete optional data', async () => {
  const request = 'DELETE /api/clusters/lab?alsoDelete=host-config-backups'
  const list = { 'GET /api/clusters': { status: 200, body: [listing('lab', 'added')] } }
  mockFetch({
    ...list,
    'GET /api/clusters/lab/removal': { status: 200, body: removal },
    'GET /api/references?kind=cluster&id=lab': {
      status: 200,
      body: [{ setting: 'Routing rule Night', effect: 'It will be deleted.' }],
    },
    [request]: problemResponse(403, 'PASSWORD_NEEDED', 'Confirm your identity.'),
  })
  renderWithProviders(<ClusterSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Remove lab' }))
  fireEvent.click(await screen.findByLabelText('Also delete: Host configuration backups'))
  fireEvent.click(screen.getByRole('button', { name: 'Remove cluster' }))
  const confirm = await screen.findByRole('button', { name: 'Confirm' })

  mockFetch({ ...list, 'POST /api/auth/confirm': { status: 204 }, [request]: { status: 204 } })
  fireEvent.change(screen.getByLabelText(/password/i, { selector: 'input' }), {
    target: { value: 'a long password' },
  })
  fireEvent.click(confirm)

  await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
})

it('does not remove a cluster while it is unknown what would be deleted', async () => {
  mockFetch({
    'GET /api/clusters': { status: 200, body: [listing('lab', 'added')] },
    'GET /api/clusters/lab/removal': problemResponse(404, 'CLUSTER_UNKNOWN', 'No cluster has the key.'),
  })
  renderWithProviders(<ClusterSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Remove lab' }))
  await screen.findByText(/No cluster has the key/)
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Remove cluster' }).disabled).toBe(true)
})
