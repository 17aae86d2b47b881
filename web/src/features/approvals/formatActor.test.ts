import { expect, it } from 'vitest'
import { describeRequest, formatActor } from './formatActor.ts'

it.each([
  ['runbook:restart-crashed-vm:i1', 'runbook', 'Runbook “restart crashed vm” proposed this fix'],
  ['ada', 'chat', 'ada requested this via chat'],
])('describes a request by %s', (actor, channel, expected) => {
  expect(`${formatActor(actor)} ${describeRequest(channel)}`).toBe(expected)
})
