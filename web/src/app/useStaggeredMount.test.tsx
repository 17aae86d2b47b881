import { act, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { useStaggeredMount } from './useStaggeredMount.ts'

beforeEach(() =>
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame', 'cancelAnimationFrame'],
  }),
)
afterEach(() => vi.useRealTimers())

const Panel = ({ id, ready }: { id: string; ready: boolean }) => (useStaggeredMount(id, ready) ? <p>{id}</p> : null)
const shown = () => screen.queryAllByText(/./).map((panel) => panel.textContent)
const frame = () => act(() => vi.advanceTimersByTime(17))

function Panels({ ready, without }: { ready: boolean; without?: string }) {
  return ['one', 'two', 'three']
    .filter((id) => id !== without)
    .map((id) => <Panel key={id} id={id} ready={ready} />)
}

test('panels wait until there is something to show, then come one a frame, and at once when they come again', () => {
  const { rerender, unmount } = render(<Panels ready={false} />)
  frame()
  expect(shown()).toEqual([])
  rerender(<Panels ready />)
  frame()
  expect(shown()).toEqual(['one'])
  // One that leaves while it waits holds nobody up.
  rerender(<Panels ready without="two" />)
  frame()
  frame()
  expect(shown()).toEqual(['one', 'three'])
  unmount()
  render(<Panels ready without="two" />)
  expect(shown()).toEqual(['one', 'three'])
})
