// @vitest-environment happy-dom
import { cleanup, fireEvent, render } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { buildClusterView, buildGuest } from '../../../tests/support/clusterFixtures.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import { resetTerminalStore, useTerminalStore } from './store.ts'
import TerminalsPanel from './TerminalsPanel.tsx'

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  resetTerminalStore(null)
  const guests = Array.from({ length: 3_000 }, (_, i) =>
    buildGuest(1_000 + i, { name: `web-${i}`, status: 'running' }),
  )
  setCluster(
    clusterFromView(
      buildClusterView('a', [...guests, buildGuest(100, { name: 'mail', status: 'stopped' })]),
      1,
    ),
  )
})

afterEach(cleanup)

it('finds a running guest by name or ID and opens its terminal', () => {
  const panel = render(<TerminalsPanel />)
  const shown = () =>
    panel.getAllByRole('button').filter((button) => /web|mail/.test(button.textContent ?? ''))
  const search = (text: string) => fireEvent.change(panel.getByRole('searchbox'), { target: { value: text } })
  expect(panel.queryByText(/web-/)).toBeNull()
  search('web')
  expect(shown()).toHaveLength(8)
  expect(panel.getByRole('status').textContent).toBe('2,992 more')
  search('mail')
  expect(panel.getByRole('status').textContent).toBe('No running guest matches')
  search('1042')
  fireEvent.click(panel.getByRole('button', { name: 'web-42 1042' }))
  expect(useTerminalStore.getState().all).toMatchObject([
    { cluster: 'a', target: 'guest/1042', title: 'web-42' },
  ])
})
