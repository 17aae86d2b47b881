import { cleanup, fireEvent, screen, within } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import SshSettings from './SshSettings.tsx'

const key = { kind: 'ssh-ed25519', fingerprint: 'SHA256:shown' }
const untested = {
  cluster: 'lab',
  node: 'pve1',
  state: 'untried',
  address: 'pve1',
  port: 22,
  user: 'jarvis',
  accepted: null,
  acceptedBy: null,
  acceptedAt: null,
  offered: null,
  error: null,
  setUpLine: 'useradd jarvis',
}
const other = {
  ...untested,
  node: 'pve2',
  state: 'notSetUp',
  address: null,
  port: null,
  user: null,
  setUpLine: null,
}
const unknown = { ...untested, state: 'keyUnknown', offered: key }
const ready = {
  ...untested,
  state: 'ready',
  accepted: key,
  acceptedBy: 'ada',
  acceptedAt: '2026-01-02T10:00:00Z',
}
const withoutKey = {
  cluster: 'lab',
  name: 'Lab',
  keySource: 'none',
  user: 'jarvis-ssh',
  port: 22,
  addresses: {},
  setupCommand: null,
  removeCommand: 'userdel jarvis-ssh',
  error: null,
}
const clusters = { 'GET /api/ssh/clusters': { status: 200, body: [withoutKey] } }
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }))

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('tests a node, accepts its host key and offers a key for the other nodes', async () => {
  const requests = mockFetch({
    ...clusters,
    'GET /api/ssh/hosts': [
      { status: 200, body: [untested, other] },
      { status: 200, body: [unknown, other] },
      { status: 200, body: [unknown, other] },
      { status: 200, body: [ready, other] },
    ],
    'POST /api/ssh/hosts/lab/pve1/test': { status: 200, body: unknown },
    'POST /api/ssh/hosts/lab/pve1/accept': [
      problemResponse(409, 'HOST_KEY_OTHER', 'pve1 does not show that key now.'),
      { status: 200, body: ready },
    ],
  })
  renderWithProviders(<SshSettings />)
  expect(await screen.findByText('Not set up')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Generate key' })).toBeTruthy()
  expect(screen.getByText('useradd jarvis')).toBeTruthy()
  clickButton('Test pve1')
  await screen.findByText('Host key not verified')
  clickButton('Verify host key of pve1')
  clickButton('Accept key')
  expect(await screen.findByText('pve1 does not show that key now.')).toBeTruthy()
  clickButton('Accept key')
  await screen.findByText('Ready')
  expect(requests.filter(({ url }) => url.endsWith('accept')).map(({ body }) => body)).toEqual([
    { fingerprint: 'SHA256:shown' },
    { fingerprint: 'SHA256:shown' },
  ])
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('warns when Jarvis connects as root', async () => {
  mockFetch({
    ...clusters,
    'GET /api/ssh/hosts': [{ status: 200, body: [ready, { ...ready, node: 'pve2', user: 'root' }] }],
  })
  renderWithProviders(<SshSettings />)
  expect((await screen.findByText(/does not restrict its commands/)).closest('li')?.textContent).toMatch(
    /^pve2/,
  )
})

it('asks for the password before it generates a key, and shows the removal command after turning SSH off', async () => {
  const withKey = { ...withoutKey, keySource: 'generated', setupCommand: 'useradd jarvis-ssh' }
  mockFetch({
    'GET /api/ssh/clusters': [withoutKey, withKey, withoutKey].map((view) => ({ status: 200, body: [view] })),
    'GET /api/ssh/hosts': { status: 200, body: [other] },
    'PUT /api/ssh/clusters/lab': [
      problemResponse(403, 'PASSWORD_NEEDED', 'Confirm.'),
      { status: 200, body: withKey },
    ],
    'DELETE /api/ssh/clusters/lab': { status: 200, body: withoutKey },
    'POST /api/auth/confirm': { status: 204 },
  })
  renderWithProviders(<SshSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Generate key' }))
  fireEvent.change(await screen.findByLabelText(/password/i), { target: { value: 'secret' } })
  clickButton('Confirm')
  await screen.findByText('useradd jarvis-ssh')
  fireEvent.click(await screen.findByRole('button', { name: 'Turn off SSH' }))
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Turn off SSH' }))
  expect(await screen.findByText('userdel jarvis-ssh')).toBeTruthy()
  expect(screen.queryByText('useradd jarvis-ssh')).toBeNull()
})
