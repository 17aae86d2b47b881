import { expect, it } from 'vitest'
import { getSegments } from './Sparkline.tsx'

it('leaves a gap where a value is unknown, instead of drawing zero', () => {
  expect(getSegments([0, 5, null, 10, 20], 10).map((points) => points.join(' '))).toEqual([
    '0,30 25,15',
    '75,0 100,0',
  ])
})

it('draws nothing for a single value', () => {
  expect(getSegments([3], 10)).toEqual([])
  expect(getSegments([null, 3, null], 10)).toEqual([])
})
