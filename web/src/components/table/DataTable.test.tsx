import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { type Column, DataTable } from './DataTable.tsx'

afterEach(cleanup)

interface Guest {
  readonly name: string
  readonly cpu: number | null
}

const columns: readonly Column<Guest>[] = [
  { id: 'name', header: 'Name', value: (guest) => guest.name, rowHeader: true },
  { id: 'cpu', header: 'CPU', value: (guest) => guest.cpu, descFirst: true },
]
const rows: readonly Guest[] = [
  { name: 'web-10', cpu: null },
  { name: 'web-2', cpu: 1 },
  { name: 'db', cpu: 5 },
]
const props = { label: 'Guests', rows, columns, getRowId: (guest: Guest) => guest.name }
const getNames = () => screen.getAllByRole('rowheader').map((cell) => cell.textContent)

it('sorts names naturally, and unknown values last in both directions', () => {
  render(<DataTable {...props} defaultSort={{ id: 'name', desc: false }} />)
  expect(getNames()).toEqual(['db', 'web-2', 'web-10'])
  fireEvent.click(screen.getByRole('button', { name: 'CPU' }))
  expect(getNames()).toEqual(['db', 'web-2', 'web-10'])
  expect(screen.getByRole('columnheader', { name: 'CPU' }).getAttribute('aria-sort')).toBe('descending')
  fireEvent.click(screen.getByRole('button', { name: 'CPU' }))
  expect(getNames()).toEqual(['web-2', 'db', 'web-10'])
})

it('groups rows and selects all of them', () => {
  const onChange = vi.fn()
  render(
    <DataTable
      {...props}
      groupBy={(guest) => guest.name.charAt(0)}
      selection={new Set()}
      onSelectionChange={onChange}
    />,
  )
  expect(getNames()).toEqual(['db', 'web-10', 'web-2'])
  fireEvent.click(screen.getByLabelText('Select all'))
  expect(onChange).toHaveBeenCalledWith(new Set(['db', 'web-10', 'web-2']))
})

it('renders only the visible part of a long table', () => {
  const many = Array.from({ length: 5000 }, (_, index) => ({ name: `vm-${index}`, cpu: index }))
  render(<DataTable {...props} rows={many} defaultSort={{ id: 'cpu', desc: true }} />)
  expect(getNames()[0]).toBe('vm-4999')
  expect(getNames().length).toBeLessThan(100)
  expect(screen.getByRole('table').getAttribute('aria-rowcount')).toBe('5001')
})
