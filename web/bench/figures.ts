import { test } from '@playwright/test'

/** Records a figure for figure-reporter.ts. `bound` is only printed; the benchmark asserts it. */
export function reportFigure(name: string, value: string, bound = 'none'): void {
  test.info().annotations.push({ type: 'figure', description: [name, value, bound].join('\t') })
}

export const reportDuration = (name: string, milliseconds: number): void =>
  reportFigure(name, `${(milliseconds / 1_000).toFixed(2)} s`)

export const formatMs = (value: number) => `${value.toFixed(value < 10 ? 1 : 0)} ms`

export const percentile = (values: readonly number[], fraction: number) =>
  [...values].sort((left, right) => left - right)[Math.ceil(values.length * fraction) - 1] ?? Number.NaN

export function reportP95(name: string, durations: readonly number[], bound?: string): number {
  const p95 = percentile(durations, 0.95)
  reportFigure(`${name}: p95 (slowest)`, `${formatMs(p95)} (${formatMs(Math.max(...durations))})`, bound)
  return p95
}
