// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { setToolRun, type ToolRun, useToolRunStore } from '../../actions/store.ts'
import DrillsTab from './DrillsTab.tsx'

const startTest = (cluster: string, outcome: ToolRun['outcome']) =>
  act(() =>
    setToolRun({
      id: cluster,
      title: 'Test the restore of web (100)',
      tool: 'test_restore',
      args: { cluster, guest: 100 },
      outcome,
      auditId: null,
      message: null,
      hasWarning: false,
      snapshot: null,
    }),
  )

afterEach(() => {
  vi.unstubAllGlobals()
  useToolRunStore.setState({ runs: new Map() })
})

it('does not say that there are no restore tests while the first one starts', async () => {
  mockFetch({ 'GET /api/backups/drills?cluster=lab': { status: 200, body: { items: [] } } })
  renderWithProviders(<DrillsTab cluster="lab" params={{}} />)
  await screen.findByText('No restore tests')

  startTest('other', 'running')
  expect(screen.getByText('No restore tests')).toBeTruthy()
  startTest('lab', 'sent')
  expect(screen.getByText('Starting the restore test…')).toBeTruthy()
  startTest('lab', 'refused')
  expect(screen.getByText('No restore tests')).toBeTruthy()
})
