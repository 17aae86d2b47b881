import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import ActionHost from '../../app/shell/ActionHost.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { openBreakGlassDialog, useToolRunStore } from '../actions/store.ts'
import { useSessionStore } from '../auth/store.ts'
import { useGateStore } from '../safety/store.ts'
import { BreakGlassBanner } from './BreakGlassBanner.tsx'
import '../../app/shell/DialogSwitch.tsx'

const gateRoutes = {
  'GET /api/monitor/killswitch': { status: 200, body: { active: false, by: null, at: null } },
  'GET /api/approvals?all=false': { status: 200, body: [] },
}
const buildSession = (change = {}) => ({
  user: 'ada',
  reason: 'the door is stuck',
  until: new Date(Date.now() + 65_000).toISOString(),
  isOwnSession: false,
  ...change,
})
const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
const press = (name: string) => act(async () => void fireEvent.click(screen.getByRole('button', { name })))

beforeEach(() => {
  useSessionStore.setState({ role: 'admin', wall: false })
  useToolRunStore.setState({ runs: new Map(), dialog: null })
  useGateStore.setState({ pendingApprovals: null, error: null, killSwitch: null, breakGlassSessions: [] })
  useClockStore.setState({ now: Date.now() })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows an error at the reason or the password, and then the banner', async () => {
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/break-glass': { status: 200, body: [buildSession({ isOwnSession: true })] },
    'POST /api/break-glass': [
      problemResponse(400, 'DENY_ARGS', 'Say why in 5 to 500 characters.'),
      problemResponse(403, 'PASSWORD_WRONG', 'This is not the current password.'),
      { status: 200, body: buildSession({ isOwnSession: true }) },
    ],
  })
  openBreakGlassDialog()
  renderWithProviders(
    <>
      <BreakGlassBanner />
      <ActionHost />
    </>,
  )
  await screen.findByRole('dialog')
  const invalid = () =>
    ['Reason', 'Your password'].map((name) => screen.getByLabelText(name).getAttribute('aria-invalid'))
  type('Reason', 'door')
  type('Your password', 'mine')
  await press('Start break-glass')
  await waitFor(() => expect(invalid()).toEqual(['true', null]))
  type('Reason', ' the door is stuck ')
  await press('Start break-glass')
  await waitFor(() => expect(invalid()).toEqual([null, 'true']))
  await press('Start break-glass')
  await waitFor(() => expect(useToolRunStore.getState().dialog).toBeNull())
  expect(screen.getByText(/Your actions run without approval/).textContent).toContain('the door is stuck')
  expect(requests.filter(({ method }) => method === 'POST').at(-1)?.body).toEqual({
    password: 'mine',
    reason: 'the door is stuck',
  })
})

it('shows the banner to every user until it expires or an operator ends it', async () => {
  const requests = mockFetch({
    ...gateRoutes,
    'GET /api/break-glass': { status: 200, body: [] },
    'DELETE /api/break-glass': [
      problemResponse(503, 'SAFETY_UNAVAILABLE', 'It cannot be recorded.'),
      { status: 204 },
    ],
  })
  const session = buildSession()
  useGateStore.setState({ breakGlassSessions: [session] })
  useClockStore.setState({ now: Date.parse(session.until) - 65_000 })
  useSessionStore.setState({ role: 'viewer' })
  renderWithProviders(<BreakGlassBanner />)
  expect(screen.getByText(/ada’s actions run without approval/)).toBeTruthy()
  expect(screen.getByText('1m 5s left')).toBeTruthy()
  expect(screen.queryByRole('button')).toBeNull()
  act(() => useSessionStore.setState({ role: 'operator' }))
  await press('End break-glass')
  expect((await screen.findByRole('alert')).textContent).toContain('It cannot be recorded.')
  await press('End break-glass')
  await waitFor(() => expect(screen.queryByText(/Break-glass is active/)).toBeNull())
  expect(requests.filter(({ method }) => method === 'DELETE')).toHaveLength(2)
  act(() => useGateStore.setState({ breakGlassSessions: [session] }))
  expect(screen.getByText(/Break-glass is active/)).toBeTruthy()
  act(() => useClockStore.setState({ now: Date.parse(session.until) }))
  expect(screen.queryByText(/Break-glass is active/)).toBeNull()
})
