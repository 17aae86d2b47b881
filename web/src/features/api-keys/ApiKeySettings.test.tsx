import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildTool } from '../../../tests/support/toolFixtures.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import ApiKeySettings from './ApiKeySettings.tsx'

const key = {
  id: 'k1',
  name: 'night',
  owner: 'ada',
  role: 'operator',
  ceiling: 'yellow',
  grants: [{ tool: 'stop_vm', targets: [{ cluster: 'lab', kind: 'guest', id: '100' }] }],
  createdAt: '2026-01-02T10:00:00Z',
  usedAt: null,
  expiresAt: null,
  readsFiles: false,
}
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }))
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

beforeEach(() => {
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
})

it('creates a key with a grant, shows its secret once and revokes it', async () => {
  const requests = mockFetch({
    'GET /api/keys': [
      { status: 200, body: [] },
      { status: 200, body: [key] },
      { status: 200, body: [] },
    ],
    'GET /api/tools': { status: 200, body: [buildTool('stop_vm', 'red', ['guest'])] },
    'POST /api/keys': [
      problemResponse(409, 'KEY_TAKEN', 'There is a key night already.'),
      { status: 201, body: { key, secret: 'jarvis_very-secret' } },
    ],
    'DELETE /api/keys/k1': { status: 204 },
  })
  renderWithProviders(<ApiKeySettings />)
  await screen.findByText('No API keys')
  fill('Name', 'night')
  fireEvent.click(screen.getByRole('radio', { name: 'Operator' }))
  fill('Ceiling', 'yellow')
  await waitFor(() =>
    expect(screen.getByRole('button', { name: 'Add grant' })).toHaveProperty('disabled', false),
  )
  clickButton('Add grant')
  fill('Tool', 'stop_vm')
  fill('Guests', '100')
  fill('Expires', '')
  clickButton('Create key')
  await waitFor(() => expect(screen.getByLabelText('Name').getAttribute('aria-invalid')).toBe('true'))
  clickButton('Create key')
  expect(await screen.findByText('jarvis_very-secret')).toBeTruthy()
  expect(requests.filter(({ method }) => method === 'POST').at(-1)?.body).toEqual({
    name: 'night',
    role: 'operator',
    scope: null,
    ceiling: 'yellow',
    days: null,
    grants: key.grants,
  })
  expect((await screen.findByRole('list', { name: 'API keys' })).textContent).toContain(
    'Stop VM on guest-100 (100) in Lab',
  )
  clickButton('Done')
  expect(screen.queryByText('jarvis_very-secret')).toBeNull()
  expect(screen.getByLabelText('Name')).toHaveProperty('value', '')
  clickButton('Revoke night')
  clickButton('Revoke key')
  await screen.findByText('No API keys')
  expect(requests.some(({ method }) => method === 'DELETE')).toBe(true)
})
