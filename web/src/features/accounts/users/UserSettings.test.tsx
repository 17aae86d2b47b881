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
