import { cleanup, screen, within } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import SpendingPage from './SpendingPage.tsx'

const today = new Date().toISOString().slice(0, 10)
const buildLine = (session: string, micros: number, day = today) => ({
  day,
  session,
  provider: 'Claude',
  model: 'sonnet',
  calls: 1,
  micros,
  input: 100,
  cacheRead: 0,
  cacheWrite: 0,
  output: 10,
})
const buildReport = (...lines: unknown[]) => ({
  today: 2_100_000,
  thisMonth: 2_600_000,
  dailyCap: 2_000_000,
  monthlyCap: 30_000_000,
  left: 0,
  priced: true,
  lines,
})
const renderPage = () => renderWithProviders(<SpendingPage />)

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows spending by day, model and conversation', async () => {
  mockFetch({
    'GET /api/spend': {
      status: 200,
      body: buildReport(
        buildLine('mine', 1_500_000),
        buildLine('theirs', 400_000),
        buildLine('gone', 200_000),
        buildLine('', 50),
      ),
    },
    'GET /api/chat/sessions': { status: 200, body: [{ id: 'mine', title: 'Why is plex slow?', at: '' }] },
  })
  renderPage()
  const link = await screen.findByRole('link', { name: 'Why is plex slow?' })
  expect(link.getAttribute('href')).toBe('/chat/mine')
  expect(within(screen.getByRole('figure', { name: 'Cost per day' })).getAllByRole('listitem')).toHaveLength(
    30,
  )
  const rows = screen.getAllByRole('row').map((row) => row.textContent)
  expect(rows).toContain('Claude sonnet440040$2.10')
  expect(rows).toContain('Other users and deleted conversations220020$0.60')
  expect(screen.getByText(/Only free models answer/)).toBeTruthy()
})

it('distinguishes an error from no spending', async () => {
  mockFetch({
    'GET /api/spend': [
      problemResponse(503, 'X', 'The database is unavailable.'),
      { status: 200, body: buildReport() },
    ],
  })
  renderPage()
  expect(await screen.findByText('The database is unavailable.')).toBeTruthy()
  screen.getByRole('button', { name: 'Retry' }).click()
  expect(await screen.findByText('No spending')).toBeTruthy()
})
