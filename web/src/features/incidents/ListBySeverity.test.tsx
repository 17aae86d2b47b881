import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { ListBySeverity } from './ListBySeverity.tsx'

function renderList(count: number) {
  const items = Array.from({ length: count }, (_, id) => ({
    id,
    severity: id === count - 1 ? ('critical' as const) : ('warning' as const),
  }))
  render(<ListBySeverity items={items} noun="alerts" renderRow={({ id }) => <li key={id}>{id}</li>} />)
}

const getRows = () => screen.getAllByRole('listitem').map((row) => row.textContent)

afterEach(cleanup)

it('lists critical problems first and keeps the order of the others', () => {
  renderList(4)
  expect(getRows()).toEqual(['3', '0', '1', '2'])
  expect(screen.queryByRole('button')).toBeNull()
})

it('collapses a long list without hiding a critical problem at its end', () => {
  renderList(35)
  expect(getRows()).toHaveLength(20)
  expect(getRows()[0]).toBe('34')
  fireEvent.click(screen.getByRole('button', { name: 'Show all 35 alerts' }))
  expect(getRows()).toHaveLength(35)
  expect(screen.queryByRole('button')).toBeNull()
})
