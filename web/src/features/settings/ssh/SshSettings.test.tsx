import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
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
  trouble: null,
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
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }))

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('tests a node, accepts its host key and explains how to configure SSH', async () => {
  const requests = mockFetch({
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
  expect(await screen.findByText('Not configured')).toBeTruthy()
  expect(screen.getByText('Ssh:Hosts:0:KeyFile')).toBeTruthy()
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
    'GET /api/ssh/hosts': [{ status: 200, body: [ready, { ...ready, node: 'pve2', user: 'root' }] }],
  })
  renderWithProviders(<SshSettings />)
  expect((await screen.findByText(/does not restrict its commands/)).closest('li')?.textContent).toMatch(
    /^pve2/,
  )
})
