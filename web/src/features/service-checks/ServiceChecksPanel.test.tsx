import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { conflictResponse, mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { ServiceChecksPanel } from './ServiceChecksPanel.tsx'

afterEach(() => vi.unstubAllGlobals())

const listing = (version: number, target: string) => {
  const check = { id: 'a', name: 'shop', kind: 'http', status: 'passing', enabled: true, durationMs: null }
  return { status: 200, body: { items: [{ ...check, version, settings: { target, enabled: true } }] } }
}

async function pause() {
  fireEvent.keyDown(await screen.findByRole('button', { name: 'Actions for shop' }), { key: 'ArrowDown' })
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Pause check' }))
}

it('pauses the latest version of a check on the second try after a conflict', async () => {
  const requests = mockFetch({
    'GET /api/service-checks?cluster=lab&vmid=100': [listing(1, 'old'), listing(2, 'new')],
    'PUT /api/service-checks/a': [conflictResponse(2, 'enabled'), { status: 200, body: {} }],
  })
  renderWithProviders(<ServiceChecksPanel cluster="lab" vmid={100} />)
  await pause()
  await screen.findByText(/Nothing was saved/)
  await pause()
  const listSaves = () => requests.filter(({ method }) => method === 'PUT')
  await waitFor(() => expect(listSaves()).toHaveLength(2))
  expect(listSaves()[1]).toMatchObject({ ifMatch: '"2"', body: { target: 'new', enabled: false } })
  expect(screen.queryByText(/Nothing was saved/)).toBeNull()
})
