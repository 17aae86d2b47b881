import { act, cleanup, renderHook } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { type ToolRun, setToolRun, useToolRunStore } from './store.ts'
import { useOnToolRunFinished } from './useOnToolRunFinished.ts'

const ends = (id: string, tool: string) =>
  act(() => setToolRun({ id, tool, args: {}, outcome: 'completed' } as unknown as ToolRun))

afterEach(() => {
  cleanup()
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})

it('calls back for what counts alone', () => {
  const [all, some] = [vi.fn(), vi.fn()]
  renderHook(() => useOnToolRunFinished(all))
  renderHook(() => useOnToolRunFinished(some, ({ tool }) => tool === 'upgrade_container'))
  ends('one', 'start_vm')
  expect([all.mock.calls.length, some.mock.calls.length]).toEqual([1, 0])
  ends('two', 'upgrade_container')
  expect([all.mock.calls.length, some.mock.calls.length]).toEqual([2, 1])
})
