// @vitest-environment happy-dom
import { cleanup, fireEvent, render } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { buildGuest, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { setCluster, useClusterStore } from '../clusters/store.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { resetTerminalStore, useTerminalStore } from './store.ts'
import TerminalsPanel from './TerminalsPanel.tsx'

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  resetTerminalStore(null)
  const many = Array.from({ length: 3_000 }, (_, i) =>
    buildGuest(1_000 + i, { name: `web-${i}`, status: 'running' }),
  )
  setCluster(clusterFromView(buildClusterView('a', [...many, buildGuest(100, { name: 'mail', status: 'stopped' })]), 1))
})

afterEach(cleanup)

it('a guest that runs is found by its name or number, and opened', () => {
  const panel = render(<TerminalsPanel />)
  const shown = () =>
    panel.getAllByRole('button').filter((button) => /web|mail/.test(button.textContent ?? ''))
  const ask = (words: string) => fireEvent.change(panel.getByRole('searchbox'), { target: { value: words } })
  expect(panel.queryByText(/web-/)).toBeNull()
  ask('web')
  expect(shown()).toHaveLength(8)
  expect(panel.getByRole('status').textContent).toBe('2992 more')
  ask('mail')
  expect(panel.getByRole('status').textContent).toBe('None that runs is called so.')
  ask('1042')
  fireEvent.click(panel.getByRole('button', { name: 'web-42 1042' }))
  expect(useTerminalStore.getState().all).toMatchObject([{ cluster: 'a', target: 'guest/1042', title: 'web-42' }])
})
