import { test } from '@playwright/test'

/** Records a figure for figure-reporter.ts. `bound` is only printed; the benchmark asserts it. */
export function reportFigure(name: string, value: string, bound = 'none'): void {
  test.info().annotations.push({ type: 'figure', description: [name, value, bound].join('\t') })
}

export const reportDuration = (name: string, milliseconds: number): void =>
  reportFigure(name, `${(milliseconds / 1_000).toFixed(2)} s`)
