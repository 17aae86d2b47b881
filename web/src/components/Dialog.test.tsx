import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { Dialog } from './Dialog.tsx'

afterEach(() => {
  cleanup()
  vi.restoreAllMocks()
})

const nothing = () => {}
const dialog = (light: boolean) => (
  <Dialog label="A dialog" light={light} onClose={nothing}>
    Words
  </Dialog>
)

it('one with a single field leaves the page as it is, but over another dialog it is as modal as that', () => {
  const plain = vi.spyOn(HTMLDialogElement.prototype, 'show')
  const modal = vi.spyOn(HTMLDialogElement.prototype, 'showModal')
  const { unmount } = render(dialog(true))
  expect([plain.mock.calls.length, modal.mock.calls.length]).toEqual([1, 0])
  unmount()
  render(dialog(false))
  render(dialog(true))
  expect([plain.mock.calls.length, modal.mock.calls.length]).toEqual([1, 2])
})

it.each([true, false])('it is open before a key can be pressed in it (light: %s)', (light) => {
  let open: boolean | undefined
  // The last that runs before the browser has its turn again.
  const laid = (page: HTMLElement | null) => {
    open ??= page?.querySelector('dialog')?.open
  }
  render(<main ref={laid}>{dialog(light)}</main>)
  expect(open).toBe(true)
})

it.each([true, false])('the focus goes back to where it was (light: %s)', (light) => {
  render(<button type="button">Open</button>)
  screen.getByRole('button').focus()
  const { unmount } = render(
    <Dialog label="palette" light={light} onClose={nothing}>
      <input autoFocus aria-label="Name" />
    </Dialog>,
  )
  expect(document.activeElement).toBe(screen.getByLabelText('Name'))
  unmount()
  expect(document.activeElement).toBe(screen.getByRole('button'))
})

it('a press beside it or Escape closes it, a press inside leaves the focus in the field', () => {
  const close = vi.fn()
  const { container } = render(
    <Dialog label="palette" light onClose={close}>
      <input aria-label="Name" />
      <p>Words</p>
    </Dialog>,
  )
  // What is not prevented takes the focus away.
  expect(fireEvent.mouseDown(screen.getByText('Words'))).toBe(false)
  expect(fireEvent.mouseDown(screen.getByLabelText('Name'))).toBe(true)
  fireEvent.pointerDown(screen.getByText('Words'))
  expect(close).not.toHaveBeenCalled()
  fireEvent.pointerDown(container.firstElementChild as Element)
  fireEvent.keyDown(screen.getByLabelText('Name'), { key: 'Escape' })
  expect(close).toHaveBeenCalledTimes(2)
})
