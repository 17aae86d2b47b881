import { cleanup, screen } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ResultCell, ResultSection, ResultView } from '../../../contract/rest.gen.ts'
import ReadResult from './ReadResult.tsx'
import { splitAnswer } from './transcript.ts'

const buildSection = (cells: readonly ResultCell[], overrides: Partial<ResultSection>): ResultSection => ({
  kind: 'list',
  title: null,
  columns: [],
  rows: [{ cells }],
  notShown: 0,
  isDetail: false,
  ...overrides,
})
const buildResult = (...sections: ResultSection[]): ResultView => ({
  headline: '3 VMs.',
  sections,
  text: '3 VMs.\n\n- nas (100): running',
})

afterEach(cleanup)

it('shows a table with links, usage bars and the number of further rows', async () => {
  const cells = [
    { text: 'nas (100)', resource: { cluster: 'lab', target: 'guest/100' } },
    { text: 'running', status: 'running' },
    { text: '1 GiB of 4 GiB (25%)', usage: 0.25 },
  ]
  const table = buildSection(cells, { kind: 'table', columns: ['Guest', 'Status', 'Memory'], notShown: 2 })
  renderWithProviders(<ReadResult result={buildResult(table)} />)

  const link = await screen.findByRole('link', { name: 'nas (100)' })
  expect(link.getAttribute('href')).toBe('/c/lab/guest/100')
  expect(screen.getAllByRole('columnheader').map((header) => header.textContent)).toEqual(table.columns)
  expect(screen.getByRole('img', { name: 'Memory: 1 GiB of 4 GiB (25%)' })).toBeTruthy()
  expect(screen.getByText('2 more not shown')).toBeTruthy()
})

it('shows untrusted text as it is, and collapses details', async () => {
  const note = buildSection([{ text: '[here](https://example.org)' }], { isDetail: true })
  renderWithProviders(<ReadResult result={buildResult(note)} />)

  const text = await screen.findByText('[here](https://example.org)')
  expect(text.closest('details')?.open).toBe(false)
  expect(text.closest('a')).toBeNull()
})

it('replaces the text of a result, and keeps the sentences around it', () => {
  const result = buildResult()

  expect(splitAnswer(`Before.\n\n${result.text}\n\nAfter.`, [result])).toEqual(['Before.', result, 'After.'])
  expect(splitAnswer('Another text.', [result])).toEqual(['Another text.'])
})
