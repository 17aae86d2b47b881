import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { formatPercent } from '../lib/format.ts'
import { LineChart } from './LineChart.tsx'

afterEach(cleanup)

it('shows no current value for a series that has ended', () => {
  render(
    <LineChart
      label="CPU and memory"
      times={[10, 20, 30]}
      series={[
        { name: 'CPU', tone: 'accent', values: [0.1, 0.2, null] },
        { name: 'Memory', tone: 'plain', values: [0.4, 0.5, 0.6] },
      ]}
      format={formatPercent}
      yMax={1}
    />,
  )
  const value = (name: string) => screen.getByText(name).parentElement?.querySelector('b')?.textContent
  expect(value('CPU')).toBe('—')
  expect(value('Memory')).toBe('60%')
})
