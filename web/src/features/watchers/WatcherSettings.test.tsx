import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { WatcherView } from '../../contract/rest.gen.ts'
import WatcherSettings from './WatcherSettings.tsx'

const watcher: WatcherView = {
  id: 'w1',
  name: 'pi',
  state: 'online',
  pairedAt: '2026-01-02T10:00:00Z',
  lastSeenAt: '2026-01-03T10:00:00Z',
  address: '192.0.2.7',
  version: '0.1.0',
  fault: null,
  clusters: [
    { key: 'lab', name: 'Lab', tokenId: 'jarvis-watcher@pve!w1', isPolled: true, error: null },
    {
      key: 'office',
      name: 'Office',
      tokenId: 'jarvis-watcher@pve!w2',
      isPolled: false,
      error: 'No route to host',
    },
    { key: 'new', name: 'New', tokenId: null, isPolled: false, error: null },
  ],
}
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }))
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows a refused token, and then the pairing command for each kind of installation', async () => {
  const requests = mockFetch({
    'GET /api/watchers': { status: 200, body: [] },
    'GET /api/watchers/setup': {
      status: 200,
      body: {
        tokenCommands: ['pveum user add w@pve'],
        clusters: [{ key: 'lab', name: 'Lab' }],
        hasChannels: false,
      },
    },
    'POST /api/watchers': [
      problemResponse(422, 'WATCHER_TOKEN', 'A watcher needs a Monitor-only token.'),
      {
        status: 200,
        body: { name: 'pi', arguments: 'https://jarvis.lan abc', expiresAt: '2026-01-02T10:15:00Z' },
      },
    ],
  })
  renderWithProviders(<WatcherSettings />)
  await screen.findByText('No watchers')
  clickButton('Add watcher')
  await screen.findByText('pveum user add w@pve')
  expect(screen.getByText('No notification channel')).toBeTruthy()

  fill('Name', ' pi ')
  for (const host of ['127.0.0.1', 'localhost', '[::1]']) {
    fill('Address of Jarvis', `http://${host}:8080`)
    expect(screen.getByText(`Another computer cannot reach ${host}`)).toBeTruthy()
  }
  fill('Address of Jarvis', 'https://jarvis.lan')
  expect(screen.queryByText(/cannot reach/)).toBeNull()
  fill('API token for Lab', 'w@pve!w=secret')
  clickButton('Create pairing command')
  await screen.findByText('A watcher needs a Monitor-only token.')
  clickButton('Create pairing command')

  await screen.findByText('jarvis-watch-setup https://jarvis.lan abc')
  expect(requests.filter(({ method }) => method === 'POST').at(-1)?.body).toEqual({
    name: 'pi',
    address: 'https://jarvis.lan',
    tokens: { lab: 'w@pve!w=secret' },
  })
  fireEvent.click(screen.getByRole('radio', { name: 'Container' }))
  expect(screen.getByText(/run --rm watcher watch pair https:\/\/jarvis\.lan abc/)).toBeTruthy()
})

it('names the clusters that a watcher does not poll, and its tokens before it is removed', async () => {
  mockFetch({
    'GET /api/watchers': [
      { status: 200, body: [watcher] },
      { status: 200, body: [] },
    ],
    'DELETE /api/watchers/w1': { status: 204 },
  })
  renderWithProviders(<WatcherSettings />)
  await screen.findByText(/Polls Lab ·/)
  expect(screen.getByText('Cannot poll Office: No route to host')).toBeTruthy()
  expect(screen.getByText(/No token for New/)).toBeTruthy()

  clickButton(/^Remove.*pi$/)
  await screen.findByText(/jarvis-watcher@pve!w1 on Lab, jarvis-watcher@pve!w2 on Office/)
  clickButton('Remove watcher')

  expect(await screen.findByText('No watchers')).toBeTruthy()
})

it('shows why a watcher cannot send instead of showing it as online', async () => {
  const fault = 'No notification channel accepts its messages.'
  mockFetch({ 'GET /api/watchers': { status: 200, body: [{ ...watcher, state: 'failing', fault }] } })
  renderWithProviders(<WatcherSettings />)

  await screen.findByText(fault)
  expect(screen.getByText('Cannot send')).toBeTruthy()
  expect(screen.queryByText('Online')).toBeNull()
})
