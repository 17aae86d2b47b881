import type { TimeSeries } from '../../components/charts/uplotChart.ts'
import { formatByteRate, formatBytes, formatPercent } from '../../lib/format.ts'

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

const scaleTo = (total: number | null) => (total === null ? {} : { max: total })

export const memoryChart = (total: number | null): ChartDefinition => ({
  label: 'Memory',
  format: formatBytes,
  ...scaleTo(total),
  lines: [{ name: 'Used', tone: 'accent', series: 'memory' }],
})

export const diskChart = (label: string, total: number | null): ChartDefinition => ({
  label,
  format: formatBytes,
  ...scaleTo(total),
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
  label: 'Disk I/O',
  format: formatByteRate,
  lines: [
    { name: 'Read', tone: 'good', series: 'diskRead' },
    { name: 'Write', tone: 'plain', series: 'diskWrite' },
  ],
}
