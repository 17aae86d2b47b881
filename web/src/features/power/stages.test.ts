import { expect, it } from 'vitest'
import { applyMoves } from './stages.ts'

const guests = [
  { vmid: 100, stage: 1 },
  { vmid: 102, stage: 1 },
  { vmid: 101, stage: 2 },
]

it('keeps the order without moves', () => {
  expect(applyMoves(guests, {})).toEqual([[100, 102], [101]])
})

it('adds stages before and after the others, and drops an empty one', () => {
  expect(applyMoves(guests, { 101: 0, 102: 10 })).toEqual([[101], [100], [102]])
})
