import { type ILogger, type InvocationMessage, JsonHubProtocol } from '@microsoft/signalr'
import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import { expect, it } from 'vitest'
import calls from './contract/calls.golden.json'

const silent: ILogger = { log: () => {} }

/** The server’s tests write these bytes and the expected arguments. */
it.each(calls.map((call) => [call.protocol, call.target, call] as const))(
  'decodes the %s message %s',
  (_protocol, target, call) => {
    const bytes = Uint8Array.from(atob(call.wire), (c) => c.charCodeAt(0))
    const messages =
      call.protocol === 'messagepack'
        ? new MessagePackHubProtocol().parseMessages(bytes.buffer, silent)
        : new JsonHubProtocol().parseMessages(new TextDecoder().decode(bytes), silent)
    expect(messages).toHaveLength(1)
    const message = messages[0] as InvocationMessage
    expect(message.target).toBe(target)
    expect(message.arguments).toEqual(call.arguments)
  },
)

it('covers every method that the dashboard handles', () => {
  expect(calls.map((call) => call.target)).toEqual(
    expect.arrayContaining(['Snapshot', 'Delta', 'Heartbeat', 'TaskProgress', 'Happened', 'Failed']),
  )
})
