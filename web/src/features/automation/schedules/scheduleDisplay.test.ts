import { expect, test } from 'vitest'
import { describeRunState } from './scheduleDisplay.tsx'

test.each([
  ['running', '2027-01-01T06:00:00Z', null, 'Waiting', 'info'],
  ['running', null, null, 'Running', 'info'],
  ['succeeded', null, null, 'Succeeded', 'ok'],
  ['succeeded', null, 'The selection has shrunk.', 'Incomplete', 'warn'],
  ['failed', null, 'The selection has shrunk.', 'Failed', 'bad'],
] as const)('shows a %s run (%s, %s) as %s', (status, waitingUntil, warning, label, tone) => {
  expect(describeRunState({ status, waitingUntil, warning })).toEqual({ label, tone })
})
