// @vitest-environment happy-dom
import { act, cleanup, render } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { buildClusterView } from '../../../../tests/support/clusterFixtures.ts'
import type { TaskView } from '../../../contract/hubs.gen.ts'
import { setCluster, useClusterStore } from '../../clusters/store.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { setTaskProgress, useTaskProgressStore } from './progressStore.ts'
import TasksPanel from './TasksPanel.tsx'

const task = (upid: string, startedAt: string, state: TaskView['state']): TaskView => ({
  upid,
  node: 'pve1',
  type: 'vzdump',
  target: upid,
  user: 'root@pam',
  startedAt,
  endedAt: state === 'running' ? null : startedAt,
  state,
  exitStatus: null,
})

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  useTaskProgressStore.setState({ all: new Map() })
  const tasks = [
    task('101', '2026-01-31T01:00:00Z', 'running'),
    task('102', '2026-01-31T03:00:00Z', 'ok'),
    task('103', '2026-01-31T02:00:00Z', 'running'),
  ]
  setCluster(clusterFromView(buildClusterView('a', [], { tasks }), 1))
})

afterEach(cleanup)

it('what runs stands first, the latest of it on top', () => {
  const list = render(<TasksPanel />)
  const names = [...list.container.querySelectorAll('.task > .cut:nth-child(2)')].map(
    (row) => row.textContent,
  )
  expect(names).toEqual(['Backup 103', 'Backup 101', 'Backup 102'])
})

it('a running task shows how far it is and its last line', () => {
  const list = render(<TasksPanel />)
  expect(list.container.querySelector('.bar')).toBeNull()
  act(() => setTaskProgress('a', '101', { percent: 41.7, line: 'INFO: 41% (4.1 of 10 GiB)' }))
  const row = list.getByText('Backup 101').closest('li')
  expect(row?.textContent).toContain('41%')
  expect(row?.textContent).toContain('INFO: 41% (4.1 of 10 GiB)')
  expect(row?.querySelector('.bar')).not.toBeNull()
  expect(list.container.querySelectorAll('.bar')).toHaveLength(1)
})

it('progress that tells no percentage shows its line alone, and an ended task neither', () => {
  const list = render(<TasksPanel />)
  act(() => setTaskProgress('a', '103', { percent: null, line: 'waiting for a lock' }))
  act(() => setTaskProgress('a', '102', { percent: 100, line: 'TASK OK' }))
  expect(list.getByText('waiting for a lock')).toBeDefined()
  expect(list.queryByText('TASK OK')).toBeNull()
  expect(list.container.querySelectorAll('.bar')).toHaveLength(0)
})
