import { cleanup, fireEvent, screen, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { conflictResponse, mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useSessionStore } from '../auth/store.ts'
import NotificationSettings from './NotificationSettings.tsx'

const field = (id: string, label: string, overrides = {}) => ({
  id,
  label,
  secret: false,
  optional: false,
  place: false,
  hint: null,
  example: null,
  choices: null,
  ...overrides,
})
const gotify = {
  id: 3,
  kind: 'gotify',
  name: 'Phone',
  values: { url: 'https://gotify.lan' },
  secrets: ['token'],
  last: { at: '2026-06-01T12:00:00Z', accepted: false, response: 'HTTP 401 Unauthorized' },
}
const route = {
  name: 'Everything',
  atLeast: 'warning',
  approvals: true,
  digest: true,
  visitors: true,
  clusters: [],
  tags: [],
  channels: [],
  firstOnly: false,
  quietFrom: null,
  quietTo: null,
  criticalPasses: true,
}
const settings = {
  address: null,
  timeZone: null,
  groupSeconds: 60,
  reminderHours: 4,
  digestAt: null,
  heartbeatMinutes: 5,
  routes: [route],
}
const view = (...channels: unknown[]) => ({
  channels,
  kinds: [
    { kind: 'email', title: 'E-mail', fields: [field('host', 'Mail server')] },
    {
      kind: 'gotify',
      title: 'Gotify',
      fields: [field('url', 'Server'), field('token', 'Application token', { secret: true })],
    },
  ],
  settings,
  heartbeat: { isSet: false, last: null },
  pushKey: 'BEl6',
  settingsVersion: 1,
})
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }))
const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

beforeEach(() => {
  useSessionStore.setState({ role: 'admin' })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('edits a channel without asking for its saved secret', async () => {
  const requests = mockFetch({
    'GET /api/notifications': { status: 200, body: view(gotify) },
    'GET /api/notifications/deliveries': { status: 200, body: [] },
    'PUT /api/notifications/channels/3': { status: 200, body: view(gotify) },
    'POST /api/notifications/channels/3/test': problemResponse(
      422,
      'CHANNEL_REFUSED',
      'gotify.lan refused it.',
    ),
  })
  renderWithProviders(<NotificationSettings />)
  expect(await screen.findByText(/HTTP 401 Unauthorized/)).toBeTruthy()
  press('Test Phone')
  expect((await screen.findByRole('alert')).textContent).toContain('gotify.lan refused it.')
  press('Edit Phone')
  expect(screen.getByLabelText<HTMLInputElement>('Application token').required).toBe(false)
  type('Display name', 'Old phone')
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Save' }))
  await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    kind: 'gotify',
    name: 'Old phone',
    values: { url: 'https://gotify.lan' },
    forget: [],
  })
})

it('saves quiet hours and the channels in the order of selection', async () => {
  const requests = mockFetch({
    'GET /api/notifications': { status: 200, body: view(gotify, { ...gotify, id: 4, name: 'Mail' }) },
    'GET /api/notifications/deliveries': { status: 200, body: [] },
    'PUT /api/notifications/settings': { status: 200, body: view(gotify) },
  })
  renderWithProviders(<NotificationSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Edit Everything' }))
  fireEvent.click(screen.getByRole('checkbox', { name: 'Mail' }))
  fireEvent.click(screen.getByRole('checkbox', { name: 'Phone' }))
  fireEvent.click(screen.getByRole('checkbox', { name: /first working channel/ }))
  type('Quiet from', '22:00')
  type('Quiet until', '07:00')
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Save' }))
  await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  const changed = { channels: [4, 3], firstOnly: true, quietFrom: '22:00:00', quietTo: '07:00:00' }
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    ...settings,
    routes: [{ ...route, ...changed }],
  })
})

it('removes a rule only after a confirmation, and keeps the unsaved schedule', async () => {
  const withoutRules = { ...view(), settings: { ...settings, routes: [] }, settingsVersion: 2 }
  const requests = mockFetch({
    'GET /api/notifications': [
      { status: 200, body: view() },
      { status: 200, body: withoutRules },
    ],
    'GET /api/notifications/deliveries': { status: 200, body: [] },
    'PUT /api/notifications/settings': { status: 200, body: withoutRules },
  })
  const saved = () =>
    requests.filter(({ method }) => method === 'PUT').map(({ ifMatch, body }) => [ifMatch, body])
  renderWithProviders(<NotificationSettings />)
  fireEvent.change(await screen.findByLabelText('Time zone'), { target: { value: 'Europe/Paris' } })
  press('Remove Everything')
  await screen.findByText('Without a rule, no notifications are sent.')
  expect(saved()).toEqual([])
  press('Remove rule')
  await screen.findByText('No routing rules. No notifications are sent.')
  fireEvent.click(await screen.findByRole('button', { name: 'Save schedule' }))
  await vi.waitFor(() =>
    expect(saved()).toEqual([
      ['"1"', withoutRules.settings],
      // The server merges this with the removal.
      ['"1"', { ...settings, timeZone: 'Europe/Paris' }],
    ]),
  )
})

it('overwrites a rule that was changed elsewhere, and keeps the rule that was added there', async () => {
  const night = { ...route, name: 'Night' }
  const theirs = { ...settings, routes: [night, { ...route, tags: ['db'], digest: false }] }
  const requests = mockFetch({
    'GET /api/notifications': [
      { status: 200, body: view() },
      { status: 200, body: { ...view(), settings: theirs, settingsVersion: 5 } },
    ],
    'GET /api/notifications/deliveries': { status: 200, body: [] },
    'PUT /api/notifications/settings': [
      conflictResponse(5, 'routes[Everything].tags'),
      { status: 200, body: view() },
    ],
  })
  renderWithProviders(<NotificationSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Edit Everything' }))
  type('Guest tags', 'web')
  press('Save')
  await screen.findByText('Not saved, because “Routing rules → Everything → Tags” was changed elsewhere.')
  press('Save anyway')
  await vi.waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(requests.findLast(({ method }) => method === 'PUT')).toMatchObject({
    ifMatch: '"5"',
    body: { ...settings, routes: [night, { ...route, tags: ['web'], digest: false }] },
  })
})

it('shows an operator the delivery log without edit buttons', async () => {
  useSessionStore.setState({ role: 'operator' })
  mockFetch({
    'GET /api/notifications': { status: 200, body: view(gotify) },
    'GET /api/notifications/deliveries': {
      status: 200,
      body: [
        {
          id: 1,
          title: 'Critical: web crashed',
          path: '/problems/i1',
          channel: 'Phone',
          state: 'sent',
          attempts: 2,
          at: '2026-06-01T12:00:00Z',
          dueAt: null,
          response: 'HTTP 200',
        },
      ],
    },
  })
  renderWithProviders(<NotificationSettings />)
  const link = await screen.findByRole('link', { name: 'Critical: web crashed' })
  expect(link.getAttribute('href')).toBe('/problems/i1')
  expect(screen.getByRole('img', { name: 'Sent' })).toBeTruthy()
  expect(screen.queryByRole('button', { name: /Test|Edit|Remove|Add|Save/ })).toBeNull()
})
