import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import MessengerSettings from './MessengerSettings.tsx'
import { OwnLinkPanel } from './OwnLinkPanel.tsx'

const ok = (body: unknown) => ({ status: 200, body })
const off = {
  enabled: false,
  channelId: null,
  allowRedApprovals: false,
  botName: null,
  error: null,
  channels: [{ id: 7, name: 'Phone' }],
}
const on = { ...off, enabled: true, channelId: 7, botName: 'lab_bot' }
const link = {
  user: 'ann',
  chatId: '1001',
  chatName: '@ann',
  linkedAt: '2026-06-01T12:00:00Z',
  getsNotifications: false,
  isSuspended: false,
}
const unlinked = { botName: 'lab_bot', link: null }
const kinds = [
  { kind: 'telegram', title: 'Telegram', fields: [{ id: 'token', label: 'Bot token', secret: true }] },
]
const phone = {
  id: 7,
  kind: 'telegram',
  name: 'Phone',
  values: { chat: '1001' },
  secrets: ['token'],
  last: null,
}
const mail = { ...phone, id: 8, kind: 'email', name: 'Mail' }
const noBot = {
  'GET /api/notifications': ok({ kinds, channels: [phone] }),
  'GET /api/messenger/link': ok({ botName: null, link: null }),
}

it('connects the bot, tests it and offers the chat in one section', async () => {
  const requests = mockFetch({
    ...noBot,
    'GET /api/notifications': [ok({ kinds, channels: [mail] }), ok({ kinds, channels: [mail, phone] })],
    'GET /api/messenger/settings': [ok({ ...off, channels: [] }), ok(off)],
    'POST /api/notifications/channels': ok({}),
    'POST /api/notifications/channels/7/test': ok({ milliseconds: 12, response: 'HTTP 200' }),
  })
  renderWithProviders(<MessengerSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Connect Telegram' }))
  fireEvent.change(screen.getByLabelText('Bot token'), { target: { value: '1:a' } })
  fireEvent.click(screen.getByRole('button', { name: 'Add' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Test Phone' }))

  await screen.findByText(/Response: HTTP 200/)
  await screen.findByRole('switch', { name: /^Chat with linked users/ })
  expect(screen.queryByText('Mail')).toBeNull()
  expect(requests.find(({ method }) => method === 'POST')?.body).toMatchObject({
    kind: 'telegram',
    values: { token: '1:a' },
  })
})

it('states who can read the messages, and turns the chat on without RED approvals', async () => {
  const requests = mockFetch({
    ...noBot,
    'GET /api/messenger/settings': [ok(off), ok(on)],
    'PUT /api/messenger/settings': ok(on),
    'GET /api/messenger/links': ok([]),
  })
  renderWithProviders(<MessengerSettings />)
  await screen.findByText('Telegram can read these messages.')
  expect(screen.getByRole('switch', { name: /^Approve changes/ })).toHaveProperty('disabled', true)
  expect(screen.queryByText('Your Telegram account')).toBeNull()

  fireEvent.click(screen.getByRole('switch', { name: /^Chat with linked users/ }))
  fireEvent.click(screen.getByRole('button', { name: 'Save settings' }))

  await screen.findByText('The chat with @lab_bot is on.')
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    enabled: true,
    channelId: 7,
    allowRedApprovals: false,
  })
})

it('shows why no messages arrive instead of saying that the chat is on', async () => {
  mockFetch({
    ...noBot,
    'GET /api/messenger/settings': ok({ ...on, error: 'Telegram rejected the bot token.' }),
    'GET /api/messenger/links': ok([link]),
  })
  renderWithProviders(<MessengerSettings />)
  await screen.findByText('Telegram rejected the bot token.')
  await screen.findByText(/^No notification channel sends to this chat\..*scope/)
  expect(screen.queryByText(/is on\.$/)).toBeNull()
})

it('marks only the links that are suspended', async () => {
  mockFetch({
    ...noBot,
    'GET /api/messenger/settings': ok(on),
    'GET /api/messenger/links': ok([link, { ...link, user: 'bob', isSuspended: true }]),
  })
  renderWithProviders(<MessengerSettings />)
  const row = (await screen.findByText('Suspended')).closest('li')
  expect(row?.textContent).toMatch(/^bob.*signs in, with a second factor/)
})

it('shows a one-time code, or the reason why there is none', async () => {
  mockFetch({
    'GET /api/messenger/link': ok(unlinked),
    'POST /api/messenger/link/code': [
      problemResponse(409, 'MESSENGER_OFF', 'Cannot link the account.'),
      ok({ code: 'ABC', url: 'https://t.me/lab_bot?start=ABC', expiresAt: '2026-06-01T12:10:00Z' }),
    ],
  })
  renderWithProviders(<OwnLinkPanel />)
  fireEvent.click(await screen.findByRole('button', { name: 'Link Telegram' }))
  expect((await screen.findByRole('alert')).textContent).toContain('Cannot link the account.')

  fireEvent.click(screen.getByRole('button', { name: 'Link Telegram' }))
  await screen.findByText('/start ABC')
  expect(screen.getByRole('link').getAttribute('href')).toBe('https://t.me/lab_bot?start=ABC')
  expect(screen.getByRole('link').className).toBe('link')
})

it('unlinks an account also while the chat is off', async () => {
  mockFetch({
    'GET /api/messenger/link': [ok({ botName: null, link }), ok({ botName: null, link: null })],
    'DELETE /api/messenger/link': { status: 204 },
  })
  renderWithProviders(<OwnLinkPanel />)
  fireEvent.click(await screen.findByRole('button', { name: 'Unlink Telegram' }))
  await waitFor(() => expect(screen.queryByText('Your Telegram account')).toBeNull())
})
