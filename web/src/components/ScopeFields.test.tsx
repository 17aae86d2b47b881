import { fireEvent, screen } from '@testing-library/react'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { renderWithProviders } from '../../tests/support/render.tsx'
import type { AccessScope } from '../contract/rest.gen.ts'
import { describeScope, ScopeFields } from './ScopeFields.tsx'

function Example() {
  const [scope, setScope] = useState<AccessScope | null>(null)
  return (
    <>
      <ScopeFields value={scope} onChange={setScope} />
      <output>{describeScope(scope)}</output>
    </>
  )
}

it('edits a scope as comma-separated lists, and never treats an empty scope as unrestricted', () => {
  renderWithProviders(<Example />)
  const summary = screen.getByRole('status')
  expect(summary.textContent).toBe('Everything')

  fireEvent.click(screen.getByRole('checkbox'))
  expect(summary.textContent).toBe('Nothing')

  const pools = screen.getByLabelText<HTMLInputElement>('Pools')
  fireEvent.change(pools, { target: { value: 'media, lab,' } })
  expect(pools.value).toBe('media, lab,')
  expect(summary.textContent).toBe('Pools: media, lab')

  fireEvent.click(screen.getByRole('checkbox'))
  expect(summary.textContent).toBe('Everything')
})
