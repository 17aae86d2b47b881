import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import ConfigurationWarnings from './ConfigurationWarnings.tsx'

const respond = (warnings: string[]) =>
  mockFetch({ 'GET /api/configuration/warnings': { status: 200, body: { warnings } } })

afterEach(() => {
  vi.unstubAllGlobals()
})

it('shows the first warning, and all of them as text on request', async () => {
  const warnings = ['Saftey:PlanSeconds is not a setting.', '<b>x</b> is not a setting.']
  respond(warnings)
  const { container } = renderWithProviders(<ConfigurationWarnings />)

  await screen.findByText('2 configuration warnings.')
  expect(container.textContent).toContain(warnings[0])

  fireEvent.click(screen.getByRole('button', { name: 'Show all warnings' }))
  expect((await screen.findAllByRole('listitem')).map((item) => item.textContent)).toEqual(warnings)
})

it('shows nothing without warnings', async () => {
  respond([])
  const { container, queryClient } = renderWithProviders(<ConfigurationWarnings />)

  await waitFor(() => expect(queryClient.getQueryData(['configurationWarnings'])).toEqual({ warnings: [] }))
  expect(container.textContent).toBe('')
})
