import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { conflictResponse, mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { PolicyView } from '../../../contract/rest.gen.ts'
import { useSessionStore } from '../../auth/store.ts'
import SafetySettings from './SafetySettings.tsx'

const guest = (id: string) => ({
  kind: 'guest' as const,
  cluster: null,
  id,
  name: null,
  tag: null,
  pool: null,
  why: 'the router',
})
const view: PolicyView = {
  policy: {
    protected: [guest('101')],
    twoPersons: [],
    writesPerHour: 30,
    writesPerIncident: 3,
    requestsPerMinute: 10,
    approvalMinutes: 5,
  },
  configuredProtected: [guest('100')],
  configuredTwoPersons: [],
  selfProtected: [],
  version: 'one',
  by: null,
  at: null,
}
const unset = { status: 200, body: { set: false, lockedUntil: null } }
const set = { status: 200, body: { set: true, lockedUntil: null } }
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }))

beforeEach(() => {
  useSessionStore.setState({ role: 'admin', user: 'ada' })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('explains a missing passphrase and shows each error at its field', async () => {
  const requests = mockFetch({
    'GET /api/keyword': [unset, set],
    'GET /api/policy': { status: 200, body: view },
    'PUT /api/keyword': [
      problemResponse(400, 'DENY_ARGS', 'The approval passphrase must have 6 to 128 characters.'),
      problemResponse(403, 'PASSWORD_WRONG', 'This is not the current password.'),
      set,
    ],
  })
  renderWithProviders(<SafetySettings />)
  expect(await screen.findByText(/equired for updates, node reboots/)).toBeTruthy()
  fill('New passphrase', 'swordfish')
  fill('Your password', 'mine')
  clickButton('Set passphrase')
  const invalid = (label: string) => screen.getByLabelText(label).getAttribute('aria-invalid')
  await waitFor(() => expect(invalid('New passphrase')).toBe('true'))
  expect(screen.getByText(/6 to 128 characters\.$/)).toBeTruthy()
  clickButton('Set passphrase')
  await waitFor(() => expect(invalid('Your password')).toBe('true'))
  expect(invalid('New passphrase')).toBeNull()
  clickButton('Set passphrase')
  expect(await screen.findByText('A passphrase is set.')).toBeTruthy()
  expect(screen.getByLabelText('New passphrase')).toHaveProperty('value', '')
  expect(requests.filter(({ method }) => method === 'PUT').at(-1)?.body).toEqual({
    password: 'mine',
    keyword: 'swordfish',
  })
})

it('removes only editable rules and keeps concurrent policy changes', async () => {
  const concurrent = { ...view, policy: { ...view.policy, approvalMinutes: 9 } }
  const requests = mockFetch({
    'GET /api/keyword': unset,
    'GET /api/policy': [
      { status: 200, body: view },
      { status: 200, body: concurrent },
    ],
    'PUT /api/policy': { status: 200, body: concurrent },
  })
  renderWithProviders(<SafetySettings />)
  const list = within(await screen.findByRole('list', { name: 'Protected targets' }))
  const rows = list.getAllByRole('listitem')
  expect(rows.map((row) => within(row).queryByRole('button') !== null)).toEqual([false, true])
  clickButton('Remove guest 101')
  fireEvent.click(screen.getByRole('button', { name: 'Remove rule' }))
  await waitFor(() => expect(requests.some(({ method }) => method === 'PUT')).toBe(true))
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    ...concurrent.policy,
    protected: [],
  })
})

it('keeps a new rule after a conflict, and adds it to the latest policy on the second try', async () => {
  const latest = { ...view, policy: { ...view.policy, protected: [guest('101'), guest('102')] } }
  const requests = mockFetch({
    'GET /api/keyword': unset,
    'GET /api/policy': [
      { status: 200, body: view, etag: '"1"' },
      { status: 200, body: view, etag: '"1"' },
      { status: 200, body: latest, etag: '"2"' },
    ],
    'PUT /api/policy': [conflictResponse(2, 'protected'), { status: 200, body: latest, etag: '"3"' }],
  })
  renderWithProviders(<SafetySettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add rule to Protected targets' }))
  fill('Guest ID', '103')
  clickButton('Add rule')
  await screen.findByText(/Nothing was saved/)
  expect(screen.getByLabelText('Guest ID')).toHaveProperty('value', '103')
  clickButton('Add rule')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(requests.filter(({ method }) => method === 'PUT').at(-1)).toMatchObject({
    ifMatch: '"2"',
    body: { protected: [{ id: '101' }, { id: '102' }, { id: '103' }] },
  })
})

it('shows the server error for an out-of-range limit at its field', async () => {
  mockFetch({
    'GET /api/keyword': unset,
    'GET /api/policy': { status: 200, body: view },
    'PUT /api/policy': {
      status: 400,
      body: { code: 'DENY_ARGS', detail: 'approvalMinutes must be 1 to 60.', argument: 'approvalMinutes' },
    },
  })
  renderWithProviders(<SafetySettings />)
  const field = await screen.findByLabelText<HTMLInputElement>('Approval timeout (minutes)')
  expect(screen.getByRole('button', { name: 'Save limits' })).toHaveProperty('disabled', true)
  fireEvent.change(field, { target: { value: '90' } })
  clickButton('Save limits')
  expect(await screen.findByText('approvalMinutes must be 1 to 60.')).toBeTruthy()
  expect(field.getAttribute('aria-invalid')).toBe('true')
  expect(field.value).toBe('90')
})

it('is read-only for an operator', async () => {
  useSessionStore.setState({ role: 'operator' })
  mockFetch({ 'GET /api/keyword': unset, 'GET /api/policy': { status: 200, body: view } })
  renderWithProviders(<SafetySettings />)
  expect(await screen.findByText('guest 101')).toBeTruthy()
  expect(await screen.findByText('Ask an administrator to set it.')).toBeTruthy()
  expect(screen.queryAllByRole('button')).toEqual([])
  expect(screen.queryAllByRole('textbox')).toEqual([])
})
