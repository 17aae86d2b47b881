import { expect, it } from 'vitest'
import { formatRequester } from './formatActor.ts'

it.each([
  ['runbook:restart-crashed-vm:i1', null, 'runbook', 'Requested by runbook “Restart crashed VM”'],
  ['model:ada', 'ada', 'chat', 'Requested by ada via chat'],
  ['key:deploy', 'ada', 'rest', 'Requested by the API key “deploy” of ada'],
  ['mcp:Claude Code', 'ada', 'mcp', 'Requested by the MCP client “Claude Code” of ada'],
])('describes a request by %s', (actor, person, channel, expected) => {
  expect(formatRequester({ actor, person, channel })).toBe(expected)
})
