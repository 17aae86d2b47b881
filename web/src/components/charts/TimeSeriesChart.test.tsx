import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { formatPercent } from '../../lib/format.ts'
import { TimeSeriesChart } from './TimeSeriesChart.tsx'

// The DOM emulation has no canvas, so these tests cover only the accessible output.
vi.mock('./uplotChart.ts', () => ({
  createChart: (_host: unknown, { onCursor }: { onCursor: (index: number | null) => void }) => ({
    setCursor: onCursor,
    setData: () => {},
    destroy: () => {},
  }),
}))

afterEach(cleanup)

const at = (minute: number) => Date.parse('2026-01-31T12:00:00Z') / 1_000 + minute * 60

const chart = (
  <TimeSeriesChart
    label="CPU"
    times={[at(0), at(1), at(9)]}
    step={60}
    endTime={at(10)}
    series={[{ name: 'CPU', tone: 'accent', values: [0.25, 0.5, 0.75] }]}
    format={formatPercent}
    syncKey="a"
    themeKey="dark"
  />
)
const getValueText = () => screen.getByRole('slider').getAttribute('aria-valuetext') ?? ''

it('moves the cursor with the arrow keys and reports a gap as unknown', () => {
  render(chart)
  expect(getValueText()).toContain('CPU 75%')
  fireEvent.keyDown(screen.getByRole('slider'), { key: 'ArrowLeft' })
  expect(getValueText()).toContain('CPU unknown')
  fireEvent.keyDown(screen.getByRole('slider'), { key: 'Home' })
  expect(getValueText()).toContain('CPU 25%')
})

it('offers the data as a table', () => {
  const { container } = render(chart)
  const details = container.querySelector('details')
  if (details) {
    details.open = true
  }
  fireEvent(details as Element, new Event('toggle'))
  const rows = [...container.querySelectorAll('tbody tr')].map((row) => row.querySelector('td')?.textContent)
  expect(rows).toEqual(['25%', '50%', '—', '75%'])
})

it('shows the time of a value that is older than the end of the range', () => {
  const { container } = render(
    <TimeSeriesChart
      label="CPU"
      times={[at(0), at(1), at(2), at(3), at(4), at(5)]}
      step={60}
      endTime={at(5)}
      series={[{ name: 'CPU', tone: 'accent', values: [0.25, 0.37, null, null, null, null] }]}
      format={formatPercent}
      syncKey="a"
      themeKey="dark"
    />,
  )
  expect(getValueText()).toContain('CPU 37%')
  expect(container.querySelector('.plot-at')?.textContent).not.toBe('latest')
  cleanup()
  expect(render(chart).container.querySelector('.plot-at')?.textContent).toBe('latest')
})

it('does not call the last value of an ended series the latest', () => {
  const { container } = render(
    <TimeSeriesChart
      label="Network"
      times={[at(0), at(1), at(2)]}
      step={60}
      endTime={at(30)}
      series={[
        { name: 'In', tone: 'good', values: [0.1, 0.2, 0.3] },
        { name: 'Out', tone: 'plain', values: [0.1, 0.2, null] },
      ]}
      format={formatPercent}
      syncKey="a"
      themeKey="dark"
    />,
  )
  expect(getValueText()).toContain('In 30%, Out unknown')
  expect(container.querySelector('.plot-at')?.textContent).toMatch(/\d\d:\d\d$/)
})
