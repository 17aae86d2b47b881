import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildTool } from '../../../tests/support/toolFixtures.ts'
import { ToolDetail } from './ToolDetail.tsx'

it.each([
  ['start_vm', 'Runs immediately'],
  ['run_job', 'Needs confirmation'],
])('says whether the yellow tool %s asks first', (name, label) => {
  renderWithProviders(<ToolDetail tool={buildTool(name, 'yellow', [])} />)
  expect(screen.getByTitle(/^Safety tier/).textContent).toBe(label)
})
