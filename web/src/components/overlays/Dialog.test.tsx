import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { Dialog } from './Dialog.tsx'

afterEach(cleanup)

describe.each([true, false])('light: %s', (light) => {
  function renderDialog() {
    const onClose = vi.fn()
    const view = render(
      <Dialog label="Rename" light={light} onClose={onClose}>
        <input autoFocus aria-label="Name" />
        <p>Text</p>
      </Dialog>,
    )
    return { ...view, onClose }
  }

  it('is open and modal after the first render', () => {
    renderDialog()
    expect(screen.getByRole('dialog', { name: 'Rename' }).getAttribute('aria-modal')).toBe('true')
  })

  it('returns the focus to the opener', () => {
    render(<button type="button">Open</button>)
    const opener = screen.getByRole('button')
    opener.focus()
    const { unmount } = renderDialog()
    expect(document.activeElement).toBe(screen.getByLabelText('Name'))
    unmount()
    expect(document.activeElement).toBe(opener)
  })

  it('closes on Escape', () => {
    const { onClose } = renderDialog()
    fireEvent.keyDown(screen.getByLabelText('Name'), { key: 'Escape' })
    expect(onClose).toHaveBeenCalledOnce()
  })

  it('closes on a click outside, but not inside', async () => {
    const click = (element: Element) => {
      fireEvent.pointerDown(element, { pointerType: 'mouse' })
      fireEvent.mouseDown(element)
      fireEvent.mouseUp(element)
      fireEvent.click(element)
    }
    const { onClose } = renderDialog()
    click(screen.getByText('Text'))
    expect(onClose).not.toHaveBeenCalled()
    click(document.querySelector('.dialog-backdrop') as Element)
    await waitFor(() => expect(onClose).toHaveBeenCalled())
  })
})
