import { useState } from 'react'
import { formatDate, formatTime } from '../../lib/format.ts'
import { sampleIndices } from '../../lib/series.ts'
import type { TimeSeries } from './uplotChart.ts'

const MAX_ROWS = 60

interface Props {
  readonly label: string
  readonly times: readonly number[]
  readonly series: readonly TimeSeries[]
  readonly format: (value: number | null) => string
}

export function TimeSeriesTable({ label, times, series: lines, format }: Props) {
  const [open, setOpen] = useState(false)
  return (
    <details className="plot-table" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        Show as table<span className="sr-only">: {label}</span>
      </summary>
      {open && (
        <div className="plot-rows">
          <table>
            <caption className="sr-only">{label}</caption>
            <thead>
              <tr>
                <th scope="col">Time</th>
                {lines.map((line) => (
                  <th key={line.name} scope="col">
                    {line.name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {sampleIndices(times.length, MAX_ROWS).map((i) => (
                <tr key={times[i]}>
                  <th scope="row">
                    {formatDate((times[i] ?? 0) * 1_000)} {formatTime((times[i] ?? 0) * 1_000).slice(0, 5)}
                  </th>
                  {lines.map((line) => (
                    <td key={line.name}>{format(line.values[i] ?? null)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </details>
  )
}
