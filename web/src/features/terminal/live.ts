import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import type { TerminalClient, TerminalHub } from '../../contract/hubs.gen.ts'
import { createHubClient, type HubClient } from '../../lib/api/realtime.ts'
import { confirmPassword } from '../auth/api.ts'
import { useSessionStore } from '../auth/store.ts'
import { removeTerminal, resetTerminalStore, updateTerminal, useTerminalStore } from './store.ts'

export interface TerminalRenderer {
  readonly columns: number
  readonly rows: number
  write(bytes: Uint8Array, onRendered: () => void): void
  /** Clears the screen when the next output does not continue the current one. */
  reset(): void
}

interface TerminalConnection {
  readonly renderer: TerminalRenderer
  readonly lifetime: AbortController
  hub: HubClient<TerminalHub, TerminalClient> | null
  /** Input chunks that have not been sent. */
  readonly inputQueue: Uint8Array[]
  /** Input bytes that the host has not consumed. */
  unacknowledgedInput: number
  received: number
  rendered: number
  acknowledged: number
  /** Output up to this offset is a replay. Terminal queries in it must not be answered again. */
  replayEnd: number
}

/** Smaller than the server's input buffer. */
const MAX_UNACKNOWLEDGED_INPUT_BYTES = 128 * 1_024
const INPUT_CHUNK_BYTES = 8 * 1_024
/** Well below the amount at which the server pauses the output. */
const ACKNOWLEDGE_INTERVAL_BYTES = 64 * 1_024

const connections = new Map<string, TerminalConnection>()
const encoder = new TextEncoder()
let authSession: { signal: AbortSignal; beforeConnect: (refused: boolean) => Promise<boolean> } | null = null

const renderers = new Map<string, TerminalRenderer>()

/** Terminals end with the sign-in session. Terminals from before a reload are resumed. */
export function subscribeToTerminals(
  signal: AbortSignal,
  beforeConnect: (refused: boolean) => Promise<boolean>,
): void {
  const { user } = useSessionStore.getState()
  if (useTerminalStore.getState().owner !== user) {
    resetTerminalStore(user)
    renderers.clear()
  }
  authSession = { signal, beforeConnect }
  signal.addEventListener('abort', () => {
    for (const connection of connections.values()) {
      connection.lifetime.abort()
    }
    connections.clear()
    renderers.clear()
    resetTerminalStore(null)
  })
  for (const [key, renderer] of renderers) {
    startTerminal(key, renderer)
  }
}

export function closeTerminal(key: string): void {
  const connection = connections.get(key)
  connections.delete(key)
  renderers.delete(key)
  removeTerminal(key)
  if (!connection) {
    return
  }
  const disconnect = () => connection.lifetime.abort()
  if (connection.hub) {
    connection.hub.invoke('Stop').then(disconnect, disconnect)
  } else {
    disconnect()
  }
}

/** Connects a terminal to its renderer and the server. */
export function startTerminal(key: string, renderer: TerminalRenderer): void {
  renderers.set(key, renderer)
  if (connections.has(key) || !authSession || authSession.signal.aborted) {
    return
  }
  const connection: TerminalConnection = {
    renderer,
    lifetime: new AbortController(),
    hub: null,
    inputQueue: [],
    unacknowledgedInput: 0,
    received: 0,
    rendered: 0,
    acknowledged: 0,
    replayEnd: 0,
  }
  connections.set(key, connection)
  void connect(key, connection, authSession.beforeConnect)
}

/** Restarts a closed terminal or, with `session`, takes one back from another browser tab. */
export function reopenTerminal(key: string, session: string | null = null): void {
  const connection = connections.get(key)
  if (!connection) {
    return
  }
  connection.lifetime.abort()
  connections.delete(key)
  connection.renderer.reset()
  updateTerminal(key, { state: 'opening', session, end: null })
  startTerminal(key, connection.renderer)
}

/** Confirms the password, which the server requires if the last confirmation is too old. */
export async function unlockTerminal(key: string, password: string): Promise<void> {
  await confirmPassword(password)
  reopenTerminal(key, useTerminalStore.getState().all.find((tab) => tab.key === key)?.session)
}

export function sendTerminalInput(key: string, text: string | Uint8Array): void {
  const connection = connections.get(key)
  // Input is dropped while disconnected, because it would arrive at an unexpected time.
  if (!connection || useTerminalStore.getState().all.find((tab) => tab.key === key)?.state !== 'open') {
    return
  }
  // xterm's replies to terminal queries also arrive here. A shell would treat late replies as keystrokes.
  if (connection.rendered < connection.replayEnd) {
    return
  }
  const bytes = typeof text === 'string' ? encoder.encode(text) : text
  for (let offset = 0; offset < bytes.length; offset += INPUT_CHUNK_BYTES) {
    connection.inputQueue.push(bytes.subarray(offset, offset + INPUT_CHUNK_BYTES))
  }
  flushInput(connection)
}

export function resizeTerminal(key: string): void {
  const connection = connections.get(key)
  if (!connection) {
    return
  }
  const { columns, rows } = connection.renderer
  updateTerminal(key, { size: [columns, rows] })
  send(connection, (hub) => hub.invoke('Resize', columns, rows))
}

function flushInput(connection: TerminalConnection): void {
  while (
    connection.inputQueue.length > 0 &&
    connection.unacknowledgedInput < MAX_UNACKNOWLEDGED_INPUT_BYTES
  ) {
    const bytes = connection.inputQueue.shift()
    if (!bytes) {
      return
    }
    connection.unacknowledgedInput += bytes.length
    send(connection, (hub) => hub.invoke('Input', bytes))
  }
}

/** A call fails only if the connection is lost, which `onDisconnected` reports. */
function send(
  connection: TerminalConnection,
  call: (hub: HubClient<TerminalHub, TerminalClient>) => Promise<unknown>,
): void {
  if (connection.hub) {
    call(connection.hub).catch(() => {})
  }
}

async function connect(
  key: string,
  connection: TerminalConnection,
  beforeConnect: (refused: boolean) => Promise<boolean>,
): Promise<void> {
  const hub = createHubClient<TerminalHub, TerminalClient>('/hubs/terminal', new MessagePackHubProtocol())
  const markClosed = (code: string, message: string) => {
    // In these two cases the session is still alive and can be resumed.
    const sessionChange = code === 'TAKEN_OVER' || code === 'PASSWORD_NEEDED' ? {} : { session: null }
    updateTerminal(key, { state: 'over', ...sessionChange, end: { code, message } })
    connection.hub = null
    connection.lifetime.abort()
  }
  let usesConsole = false
  hub.on('UsesConsole', () => {
    usesConsole = true
  })
  hub.on('Ready', (id, title, replayEnd) => {
    connection.replayEnd = replayEnd
    updateTerminal(key, { state: 'open', session: id, title, usesConsole, end: null })
    resizeTerminal(key)
  })
  hub.on('Output', (bytes, cursor) => writeOutput(connection, bytes, cursor))
  hub.on('Taken', (bytes) => {
    connection.unacknowledgedInput = Math.max(0, connection.unacknowledgedInput - bytes)
    flushInput(connection)
  })
  hub.on('Exited', (code) =>
    markClosed(
      'EXITED',
      code === null ? 'The process was terminated by a signal.' : `The process exited with code ${code}.`,
    ),
  )
  hub.on('Failed', (code, message) => {
    if (code !== 'TYPED_TOO_FAST' && code !== 'BAD_SIZE') {
      markClosed(code, message)
    }
  })
  updateTerminal(key, { state: 'opening' })
  await hub.maintainConnection(connection.lifetime.signal, {
    beforeConnect: beforeConnect,
    onConnected: () => {
      connection.hub = hub
      connection.inputQueue.length = 0
      connection.unacknowledgedInput = 0
      connection.acknowledged = connection.rendered
      const {
        session: id,
        cluster,
        target,
      } = useTerminalStore.getState().all.find((tab) => tab.key === key) ?? {}
      const { columns, rows } = connection.renderer
      if (id) {
        send(connection, () => hub.invoke('Attach', id, connection.received))
      } else if (cluster && target) {
        send(connection, () => hub.invoke('Start', cluster, target, columns, rows))
      }
    },
    onDisconnected: () => {
      connection.hub = null
      if (!connection.lifetime.signal.aborted) {
        updateTerminal(key, { state: 'away' })
      }
    },
  })
}

function writeOutput(connection: TerminalConnection, bytes: Uint8Array, cursor: number): void {
  if (cursor - bytes.length !== connection.received) {
    connection.renderer.reset()
  }
  connection.received = cursor
  connection.renderer.write(bytes, () => {
    connection.rendered = cursor
    if (cursor - connection.acknowledged < ACKNOWLEDGE_INTERVAL_BYTES) {
      return
    }
    connection.acknowledged = cursor
    send(connection, (hub) => hub.invoke('Drawn', cursor))
  })
}
