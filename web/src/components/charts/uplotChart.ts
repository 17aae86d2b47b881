import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import { getCssVariable, onResize } from '../../lib/browser/canvas.ts'
import { formatShortDate, formatShortTime } from '../../lib/format.ts'
import { TONE_TOKENS } from './chartColors.ts'

export interface TimeSeries {
  readonly name: string
  readonly tone: 'accent' | 'plain' | 'good' | 'info'
  readonly values: readonly (number | null)[]
}

interface ChartOptions {
  readonly times: readonly number[]
  readonly series: readonly TimeSeries[]
  readonly format: (value: number | null) => string
  /** The top of the scale. Default: the largest value. */
  readonly yMax: number | undefined
  /** Default: a fraction if `yMax` is 1, and otherwise bytes. */
  readonly unit: AxisUnit | undefined
  /** Charts with the same key move their crosshairs together. */
  readonly syncKey: string
  readonly onCursor: (index: number | null) => void
}

export interface ChartHandle {
  readonly setCursor: (index: number | null) => void
  readonly setData: (times: readonly number[], lines: readonly TimeSeries[]) => void
  readonly destroy: () => void
}

const SECONDS_PER_DAY = 86_400
const HEIGHT = 170

/** The distances between the ticks of the value axis that look round in each unit. */
const AXIS_STEPS = {
  fraction: [0.05, 0.1, 0.25, 0.5, 1],
  bytes: Array.from({ length: 60 }, (_, power) => 2 ** power),
  number: [1, 10, 100, 1_000, 10_000].flatMap((factor) => [factor, 2 * factor, 5 * factor]),
  seconds: [1, 5, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, SECONDS_PER_DAY],
}
export type AxisUnit = keyof typeof AXIS_STEPS

const toAlignedData = (times: readonly number[], lines: readonly TimeSeries[]) =>
  [[...times], ...lines.map((line) => [...line.values])] as uPlot.AlignedData

/** Formats a tick as a time, or as a date at midnight and when the ticks are days apart. */
const formatTick = (seconds: number, step: number) => {
  const time = formatShortTime(seconds * 1_000)
  return step >= SECONDS_PER_DAY || time === '00:00' ? formatShortDate(seconds * 1_000) : time
}

const hasOneSample = (values: ArrayLike<number | null | undefined>) =>
  Array.from(values).filter((value) => typeof value === 'number').length === 1

function toUplotOptions(
  { series: lines, format, yMax, unit, syncKey, onCursor }: ChartOptions,
  width: number,
): uPlot.Options {
  const axis = {
    stroke: getCssVariable('--dim'),
    font: `11px ${getCssVariable('--sans')}`,
    grid: { stroke: getCssVariable('--line'), width: 1 },
    ticks: { show: false },
  }
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    padding: [8, 18, 0, 0],
    cursor: {
      sync: { key: syncKey },
      drag: { x: false, y: false },
      points: { size: 7 },
    },
    scales: {
      y: {
        range: (_, _min, max) => [0, yMax ?? Math.max((max ?? 0) * 1.1, 1)],
      },
    },
    axes: [
      {
        ...axis,
        size: 26,
        space: 60,
        values: (_, splits, _axis, _space, step) => splits.map((at) => formatTick(at, step)),
      },
      {
        ...axis,
        size: 74,
        space: 26,
        incrs: AXIS_STEPS[unit ?? (yMax === 1 ? 'fraction' : 'bytes')],
        values: (_, splits) => splits.map((value) => format(value)),
      },
    ],
    series: [
      {},
      ...lines.map(({ name, tone }) => ({
        label: name,
        stroke: getCssVariable(TONE_TOKENS[tone]),
        width: 1.6,
        // A single sample draws no line.
        points: { show: (plot: uPlot, index: number) => hasOneSample(plot.data[index] ?? []) },
        ...(tone === 'accent'
          ? { fill: `color-mix(in srgb, ${getCssVariable(TONE_TOKENS[tone])} 10%, transparent)` }
          : {}),
      })),
    ],
    hooks: { setCursor: [(plot) => onCursor(plot.cursor.idx ?? null)] },
  }
}

/** Creates a chart that follows the width of `host`. */
export function createChart(host: HTMLElement, chartOptions: ChartOptions): ChartHandle {
  const data = toAlignedData(chartOptions.times, chartOptions.series)
  const chart = new uPlot(toUplotOptions(chartOptions, Math.max(host.clientWidth, 120)), data, host)
  const stopObserving = onResize(host, () => {
    if (host.clientWidth > 0 && host.clientWidth !== chart.width) {
      chart.setSize({ width: host.clientWidth, height: HEIGHT })
    }
  })
  return {
    setCursor: (index) => {
      const time = index === null ? undefined : chart.data[0][index]
      const position =
        time === undefined ? { left: -10, top: -10 } : { left: chart.valToPos(time, 'x'), top: HEIGHT / 3 }
      // The third parameter, which the type definitions omit, also moves the synchronized charts.
      const move: (position: { left: number; top: number }, fire: boolean, sync: boolean) => void =
        chart.setCursor
      move(position, true, true)
    },
    setData: (times, lines) => chart.setData(toAlignedData(times, lines)),
    destroy: () => {
      stopObserving()
      chart.destroy()
    },
  }
}
