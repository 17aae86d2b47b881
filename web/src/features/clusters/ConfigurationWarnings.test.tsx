import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { forgetAnswers, useAnswers } from '../../hooks/answers.ts'
import ConfigurationWarnings from './ConfigurationWarnings.tsx'

const respond = (warnings: string[]) =>
  mockFetch({ 'GET /api/configuration/warnings': { status: 200, body: { warnings } } })

beforeEach(forgetAnswers)
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows the first warning, and all of them as text on request', async () => {
  const warnings = ['Saftey:PlanSeconds is not a setting.', '<b>x</b> is not a setting.']
  respond(warnings)
  const { container } = render(<ConfigurationWarnings />)

  await screen.findByText('2 configuration warnings.')
  expect(container.textContent).toContain(warnings[0])

  fireEvent.click(screen.getByRole('button', { name: 'Show all warnings' }))
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual(warnings)
})

it('shows nothing without warnings', async () => {
  respond([])
  const { container } = render(<ConfigurationWarnings />)

  await waitFor(() =>
    expect(useAnswers.getState().all['configuration-warnings']?.value).toEqual({ warnings: [] }),
  )
  expect(container.textContent).toBe('')
})
