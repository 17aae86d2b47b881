import { expect, test } from '@playwright/test'

/** Reports a duration as a figure, and fails the benchmark when the duration exceeds its bound. */
export function reportDuration(name: string, milliseconds: number, boundMilliseconds: number): void {
  const format = (value: number) => `${(value / 1_000).toFixed(2)} s`
  const description = [name, format(milliseconds), `< ${format(boundMilliseconds)}`].join('\t')
  test.info().annotations.push({ type: 'figure', description })
  expect(milliseconds, name).toBeLessThan(boundMilliseconds)
}
