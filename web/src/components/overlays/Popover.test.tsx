import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { Popover } from './Popover.tsx'

afterEach(cleanup)

it('opens on the first click, returns the focus on Escape and opens again', async () => {
  render(
    <Popover label="Options" trigger="Options">
      <button type="button" data-close>
        Apply
      </button>
    </Popover>,
  )
  const getTrigger = () => screen.getByRole('button', { name: 'Options' })
  getTrigger().focus()
  fireEvent.click(getTrigger())
  const panel = await screen.findByRole('dialog', { name: 'Options' })
  expect(getTrigger().getAttribute('aria-expanded')).toBe('true')
  await waitFor(() => expect(panel.contains(document.activeElement)).toBe(true))

  fireEvent.keyDown(panel, { key: 'Escape' })
  await waitFor(() => expect(document.activeElement).toBe(getTrigger()))
  expect(screen.queryByRole('dialog')).toBeNull()

  fireEvent.click(getTrigger())
  fireEvent.click(await screen.findByRole('button', { name: 'Apply' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
})
