import { expect, it } from 'vitest'
import { formatRequester } from './formatActor.ts'

it.each([
  ['runbook:restart-crashed-vm:i1', null, 'runbook', 'Requested by runbook “Restart crashed VM”'],
  ['model:ada', 'ada', 'chat', 'Requested by ada via chat'],
])('describes a request by %s', (actor, person, channel, expected) => {
  expect(formatRequester({ actor, person, channel })).toBe(expected)
})
