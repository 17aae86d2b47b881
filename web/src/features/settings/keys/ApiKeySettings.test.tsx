import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { buildTool } from '../../../../tests/support/toolFixtures.ts'
import { buildGuest, buildClusterView } from '../../../../tests/support/clusterFixtures.ts'
import { forgetAnswers } from '../../../hooks/answers.ts'
import { setCluster, useClusterStore } from '../../clusters/store.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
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
}
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }))
const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

beforeEach(() => {
  forgetAnswers()
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
})

it('a key is made with a grant, its secret is shown until it is put away, and it is revoked', async () => {
  const asked = mockFetch({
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
  render(<ApiKeySettings />)
  await screen.findByText('No API keys')
  type('Name', 'night')
  fireEvent.click(screen.getByRole('radio', { name: /operator/ }))
  type('Acts alone up to', 'yellow')
  await waitFor(() =>
    expect(screen.getByRole('button', { name: 'Add a grant' })).toHaveProperty('disabled', false),
  )
  press('Add a grant')
  type('Tool', 'stop_vm')
  type('Guests', '100')
  type('Good for', '')
  press('Make a key')
  await waitFor(() => expect(screen.getByLabelText('Name').getAttribute('aria-invalid')).toBe('true'))
  press('Make a key')
  expect(await screen.findByText('jarvis_very-secret')).toBeTruthy()
  expect(asked.filter(({ method }) => method === 'POST').at(-1)?.body).toEqual({
    name: 'night',
    role: 'operator',
    ceiling: 'yellow',
    days: null,
    grants: key.grants,
  })
  expect((await screen.findByRole('list', { name: 'API keys' })).textContent).toContain(
    'Stop VM on guest 100',
  )
  press('Done')
  expect(screen.queryByText('jarvis_very-secret')).toBeNull()
  expect(screen.getByLabelText('Name')).toHaveProperty('value', '')
  press('Revoke night')
  press('Revoke')
  await screen.findByText('No API keys')
  expect(asked.some(({ method }) => method === 'DELETE')).toBe(true)
})
