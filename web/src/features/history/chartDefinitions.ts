import { formatBytes, formatPercent, formatByteRate } from '../../lib/format.ts'
import type { TimeSeries } from '../../components/uplotChart.ts'

export interface ChartDefinition {
  readonly label: string
  readonly format: (value: number | null) => string
  readonly max?: number
  readonly lines: readonly {
    readonly name: string
    readonly tone: TimeSeries['tone']
    readonly series: string
  }[]
}

export const cpuChart: ChartDefinition = {
  label: 'CPU',
  format: formatPercent,
  max: 1,
  lines: [{ name: 'CPU', tone: 'accent', series: 'cpu' }],
}

const ofTotal = (total: number | null) => (total === null ? {} : { top: total })

export const memoryChart = (total: number | null): ChartDefinition => ({
  label: 'Memory',
  format: formatBytes,
  ...ofTotal(total),
  lines: [{ name: 'Used', tone: 'accent', series: 'memory' }],
})

export const diskChart = (label: string, total: number | null): ChartDefinition => ({
  label,
  format: formatBytes,
  ...ofTotal(total),
  lines: [{ name: 'Used', tone: 'accent', series: 'disk' }],
})

export const networkChart: ChartDefinition = {
  label: 'Network',
  format: formatByteRate,
  lines: [
    { name: 'In', tone: 'good', series: 'netIn' },
    { name: 'Out', tone: 'plain', series: 'netOut' },
  ],
}

export const diskIoChart: ChartDefinition = {
  label: 'Disk traffic',
  format: formatByteRate,
  lines: [
    { name: 'Read', tone: 'good', series: 'diskRead' },
    { name: 'Write', tone: 'plain', series: 'diskWrite' },
  ],
}
