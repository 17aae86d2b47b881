import { cleanup, fireEvent, screen, within } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import UserSettings from './UserSettings.tsx'

const session = (id: string, user: string, change = {}) => ({
  id,
  user,
  agent: 'Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0',
  address: `10.0.0.${id}`,
  startedAt: '2026-01-31T10:00:00Z',
  seenAt: '2026-01-31T12:00:00Z',
  current: false,
  wall: false,
  ...change,
})
const sessions = [
  session('1', 'ada', { current: true }),
  session('2', 'bob'),
  session('3', 'hall', { wall: true }),
]
const factorPolicy = { requiredRoles: [], operatorPasskeyApproval: false, enrolledUsers: [] }

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

function renderWithBob(responses: Parameters<typeof mockFetch>[0]) {
  const bob = { name: 'bob', role: 'operator', passwordAt: '2026-01-31T10:00:00Z', seenAt: null, sessions: 0 }
  const requests = mockFetch({
    'GET /api/auth/factor-policy': { status: 200, body: factorPolicy },
    'GET /api/auth/sign-in-policy': { status: 200, body: { requireRecentSignIn: true } },
    'GET /api/auth/sessions?all=true': { status: 200, body: [] },
    'GET /api/users': { status: 200, body: [bob] },
    ...responses,
  })
  renderWithProviders(<UserSettings />)
  return () => requests.filter(({ method }) => method !== 'GET')
}

const dialogHasClosed = () => vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())

it('changes a role only when the dialog is confirmed', async () => {
  const getWrites = renderWithBob({ 'PATCH /api/users/bob': { status: 200, body: {} } })
  fireEvent.click(await screen.findByRole('button', { name: 'Change role of bob' }))
  fireEvent.click(await screen.findByRole('radio', { name: /Admin/ }))
  expect(getWrites()).toEqual([])
  fireEvent.click(screen.getByRole('button', { name: 'Save role' }))
  await dialogHasClosed()
  expect(getWrites()).toMatchObject([{ body: { role: 'admin' } }])
})

it('shows the effects of a removal, and can take over the wall links', async () => {
  const getWrites = renderWithBob({
    'GET /api/references?kind=user&id=bob': {
      status: 200,
      body: [{ setting: 'API key ci', effect: 'It will be revoked.' }],
    },
    'GET /api/wall': { status: 200, body: [{ id: '1', name: 'Kitchen', owner: 'bob' }] },
    'DELETE /api/users/bob?takeWallLinks=true': { status: 204 },
  })
  fireEvent.click(await screen.findByRole('button', { name: 'Remove bob' }))
  expect(await screen.findByText('API key ci: It will be revoked.')).toBeTruthy()
  fireEvent.click(await screen.findByRole('checkbox', { name: 'Take over their wall links' }))
  fireEvent.click(screen.getByRole('button', { name: 'Remove user' }))
  await dialogHasClosed()
  expect(getWrites()).toHaveLength(1)
})

it('lists all sessions and can end each except the current one', async () => {
  const requests = mockFetch({
    'GET /api/auth/factor-policy': { status: 200, body: factorPolicy },
    'GET /api/auth/sign-in-policy': { status: 200, body: { requireRecentSignIn: true } },
    'GET /api/users': { status: 200, body: [] },
    'GET /api/auth/sessions?all=true': [
      { status: 200, body: sessions },
      { status: 200, body: sessions.filter(({ user }) => user !== 'bob') },
    ],
    'DELETE /api/auth/sessions/2': [
      problemResponse(404, 'SESSION_UNKNOWN', 'It has ended already.'),
      { status: 204 },
    ],
  })
  renderWithProviders(<UserSettings />)
  const list = await screen.findByRole('list', { name: 'Sessions' })
  const rows = within(list).getAllByRole('listitem')
  expect(rows.map((row) => row.querySelector('b')?.textContent)).toEqual(['ada', 'bob', 'hall'])
  expect(rows.map((row) => within(row).queryByRole('button') !== null)).toEqual([false, true, true])
  expect(rows[2]?.textContent).toContain('Wall display')
  fireEvent.click(within(list).getByRole('button', { name: 'End session of bob from 10.0.0.2' }))
  expect((await screen.findByRole('alert')).textContent).toContain('It has ended already')
  await vi.waitFor(() => expect(screen.queryByText('bob')).toBeNull())
  expect(requests.filter(({ method }) => method === 'DELETE')).toHaveLength(1)
})
