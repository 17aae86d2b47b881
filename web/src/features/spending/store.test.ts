import { expect, it } from 'vitest'
import { getSpendingLevel } from './store.ts'

const caps = { dailyCap: 100, monthlyCap: 1_000 }

it.each([
  [0, 0, 'normal'],
  [79, 79, 'normal'],
  [80, 80, 'near'],
  [10, 800, 'near'],
  [100, 100, 'over'],
  [0, 1_000, 'over'],
] as const)('%s today and %s this month is %s', (today, thisMonth, level) => {
  expect(getSpendingLevel({ ...caps, today, thisMonth })).toBe(level)
})
