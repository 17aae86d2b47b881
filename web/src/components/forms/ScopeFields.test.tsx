import { fireEvent, screen } from '@testing-library/react'
import { useState } from 'react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { AccessScope } from '../../contract/rest.gen.ts'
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

beforeEach(() => {
  const names = { clusters: ['home'], nodes: ['pve1'], pools: ['lab', 'media'], tags: [] }
  mockFetch({
    'POST /api/scopes/preview': [
      { status: 200, body: { guests: 0, warnings: [], names } },
      { status: 200, body: { guests: 5, warnings: ['No guest has the tag old.'], names } },
    ],
  })
})

afterEach(() => {
  vi.unstubAllGlobals()
})

it('offers the existing names, completes a typed one and shows what the scope matches', async () => {
  renderWithProviders(<Example />)
  fireEvent.click(screen.getByRole('checkbox'))
  fireEvent.click(await screen.findByRole('button', { name: 'lab' }))

  const pools = screen.getByLabelText<HTMLInputElement>('Pools')
  fireEvent.change(pools, { target: { value: 'lab, Med' } })
  expect(screen.queryByRole('button', { name: 'lab' })).toBeNull()
  fireEvent.click(screen.getByRole('button', { name: 'media' }))

  expect(pools.value).toBe('lab, media')
  await screen.findByText('Matches 5 guests')
  screen.getByText('No guest has the tag old.')
  fireEvent.click(screen.getByRole('button', { name: 'lab', pressed: true }))
  expect(pools.value).toBe('media')
})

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
