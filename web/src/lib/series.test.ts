import { expect, it } from 'vitest'
import { insertGaps, sampleIndices } from './series.ts'

it('inserts a gap where samples are missing', () => {
  expect(insertGaps([0, 60, 600, 660], [[1, 2, 3, null]], 60)).toEqual({
    times: [0, 60, 120, 600, 660],
    values: [[1, 2, null, 3, null]],
  })
})

it('does not treat a late sample as a gap', () => {
  expect(insertGaps([0, 60, 180], [[1, 2, 3]], 60).times).toEqual([0, 60, 180])
})

it('samples a long series and keeps its last index', () => {
  expect(sampleIndices(5, 10)).toEqual([0, 1, 2, 3, 4])
  expect(sampleIndices(700, 60).at(-1)).toBe(699)
  expect(sampleIndices(700, 60).length).toBeLessThanOrEqual(60)
})
