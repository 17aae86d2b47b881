import { act, cleanup, renderHook } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { setToolRun, type ToolRun, useToolRunStore } from '../store.ts'
import { useOnToolRunFinished } from './useOnToolRunFinished.ts'

const finish = (id: string, tool: string) =>
  act(() => setToolRun({ id, tool, args: {}, outcome: 'completed' } as unknown as ToolRun))

afterEach(() => {
  cleanup()
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})

it('calls back only for runs that match the filter', () => {
  const [all, filtered] = [vi.fn(), vi.fn()]
  renderHook(() => useOnToolRunFinished(all))
  renderHook(() => useOnToolRunFinished(filtered, ({ tool }) => tool === 'safe_update_guest'))
  finish('one', 'start_vm')
  expect([all.mock.calls.length, filtered.mock.calls.length]).toEqual([1, 0])
  finish('two', 'safe_update_guest')
  expect([all.mock.calls.length, filtered.mock.calls.length]).toEqual([2, 1])
})
