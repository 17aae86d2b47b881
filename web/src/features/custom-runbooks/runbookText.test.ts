import { expect, it } from 'vitest'
import { formatSteps, getLineRange } from './runbookText.ts'

it('finds the offsets of a line', () => {
  expect([1, 2, 3, 9].map((line) => getLineRange('ab\n\ncde', line))).toEqual([
    [0, 2],
    [3, 3],
    [4, 7],
    [4, 7],
  ])
})

it('marks the steps that need approval', () => {
  const steps = [
    { tool: 'create_snapshot', needsApproval: false },
    { tool: 'restart_vm', needsApproval: true },
  ]
  expect(formatSteps(steps)).toBe('Create snapshot → Reboot VM (needs approval)')
})
