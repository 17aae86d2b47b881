import { fireEvent, screen, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { InvestigationResult } from '../../../contract/rest.gen.ts'
import { useSessionStore } from '../../auth/store.ts'
import { InvestigationPanel } from './InvestigationPanel.tsx'

const PATH = '/api/incidents/i1/investigation'
const incident = { id: 'i1', cluster: 'lab', modelCause: null, resolvedAt: null }
const running: InvestigationResult = {
  state: 'running',
  startedAt: '2026-01-31T03:00:00Z',
  startedBy: 'admin',
  diagnosis: null,
  earlierIncidents: [],
  steps: [{ name: 'get_journal', arguments: 'node: pve2', state: 'running', source: null, error: null }],
  report: null,
  provider: 'Claude',
  costMicros: null,
  note: null,
}

beforeEach(() => useSessionStore.setState({ role: 'operator' }))
afterEach(() => {
  vi.unstubAllGlobals()
})

it('starts an investigation and shows its steps while it runs', async () => {
  mockFetch({
    [`GET ${PATH}`]: [
      { status: 200, body: { investigation: null } },
      { status: 200, body: { investigation: running } },
    ],
    [`POST ${PATH}`]: { status: 202, body: { investigation: running } },
  })
  renderWithProviders(<InvestigationPanel incident={incident} />)
  await screen.findByText('Not investigated yet')
  fireEvent.click(screen.getByRole('button', { name: 'Investigate' }))
  expect((await screen.findByRole('list', { name: 'Steps' })).textContent).toBe(
    'Running Get journal (node: pve2)',
  )
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Investigating…' }).disabled).toBe(true)
})

it('marks unverified claims, shows markup as text and gives viewers no buttons', async () => {
  useSessionStore.setState({ role: 'viewer' })
  const report: InvestigationResult['report'] = {
    cause: '<b>QEMU</b> crashed.',
    confidence: 'medium',
    claims: [
      { text: 'QEMU crashed.', status: 'verified', source: 'S1', quote: 'segfault at 18' },
      { text: 'Memory ran out.', status: 'quoteNotFound', source: 'S1', quote: 'Out of memory' },
      { text: 'The disk is old.', status: 'noSource', source: null, quote: null },
    ],
    nextStep: null,
    fixes: [{ tool: 'start_vm', arguments: '{"guest":102}', description: 'Start db (102)' }],
  }
  mockFetch({
    [`GET ${PATH}`]: { status: 200, body: { investigation: { ...running, state: 'completed', report } } },
  })
  renderWithProviders(<InvestigationPanel incident={incident} />)
  const claims = within(await screen.findByRole('list', { name: 'Claims' })).getAllByRole('listitem')
  expect(claims.map((claim) => claim.querySelector('p')?.textContent)).toEqual([
    'QEMU crashed. Quote verified',
    'Memory ran out. Quote not found in the source',
    'The disk is old. No source',
  ])
  expect(screen.getByText('<b>QEMU</b> crashed.')).toBeTruthy()
  expect(screen.queryByRole('button')).toBeNull()
})
