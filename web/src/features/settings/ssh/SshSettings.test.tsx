import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { forgetAnswers } from '../../../hooks/answers.ts'
import SshSettings from './SshSettings.tsx'

const key = { kind: 'ssh-ed25519', fingerprint: 'SHA256:shown' }
const bare = {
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
  ...bare,
  node: 'pve2',
  state: 'notSetUp',
  address: null,
  port: null,
  user: null,
  setUpLine: null,
}
const unknown = { ...bare, state: 'keyUnknown', offered: key }
const ready = {
  ...bare,
  state: 'ready',
  accepted: key,
  acceptedBy: 'ada',
  acceptedAt: '2026-01-02T10:00:00Z',
}
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }))

beforeEach(forgetAnswers)
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('a node is tested, its key compared and accepted, and one that is not set up says how that is done', async () => {
  const asked = mockFetch({
    'GET /api/ssh/hosts': [
      { status: 200, body: [bare, other] },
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
  render(<SshSettings />)
  expect(await screen.findByText('not set up')).toBeTruthy()
  expect(screen.getByText('Ssh:Hosts:0:KeyFile')).toBeTruthy()
  expect(screen.getByText('useradd jarvis')).toBeTruthy()
  press('Test pve1')
  await screen.findByText('key to compare')
  press('Compare key of pve1')
  press('Accept it')
  expect(await screen.findByText('pve1 does not show that key now.')).toBeTruthy()
  press('Accept it')
  await screen.findByText('ready')
  expect(asked.filter(({ url }) => url.endsWith('accept')).map(({ body }) => body)).toEqual([
    { fingerprint: 'SHA256:shown' },
    { fingerprint: 'SHA256:shown' },
  ])
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('who uses a node as root is told what that means', async () => {
  mockFetch({ 'GET /api/ssh/hosts': [{ status: 200, body: [ready, { ...ready, node: 'pve2', user: 'root' }] }] })
  render(<SshSettings />)
  expect((await screen.findByText(/nothing there holds the tools back/)).closest('li')?.textContent).toMatch(
    /^pve2/,
  )
})
