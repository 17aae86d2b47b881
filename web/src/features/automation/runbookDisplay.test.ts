import { expect, it } from 'vitest'
import { getRunbookMode } from './runbookDisplay.ts'

it.each([
  [false, 3, 3, 'Disabled'],
  [true, 3, 1, 'Automatic fixes are off'],
  [true, 3, 2, 'Needs approval'],
  [true, 3, 3, 'Runs automatically'],
  [true, 2, 4, 'Needs approval'],
])('enabled %s, required level %i, level %i: %s', (enabled, needs, level, label) => {
  expect(getRunbookMode({ enabled, needs, level }).label).toBe(label)
})
