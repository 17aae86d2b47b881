import { MessagePackHubProtocol } from '@microsoft/signalr-protocol-msgpack'
import { confirmPassword } from '../auth/api.ts'
import type { TerminalClient, TerminalHub } from '../../contract/hubs.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { resetTerminalStore, removeTerminal, updateTerminal, useTerminalStore } from './store.ts'
import { createHubClient, type HubClient } from '../../lib/realtime.ts'

/** What draws a terminal. */
export interface TerminalRenderer {
  readonly columns: number
  readonly rows: number
  write(bytes: Uint8Array, drawn: () => void): void
  /** Empties it: what follows does not go on from what it shows. */
  reset(): void
}

interface Line {
  readonly screen: TerminalRenderer
  readonly ends: AbortController
  hub: HubClient<TerminalHub, TerminalClient> | null
  /** Typed and not sent yet, in pieces. */
  readonly typed: Uint8Array[]
  /** Typed bytes that the host has not taken yet. */
  untaken: number
  received: number
  drawn: number
  told: number
  /** What was said up to there is drawn again: what it asked the screen then is not answered now. */
  past: number
}

/** Bytes; the server keeps more than that of what is typed. */
const MOST_UNTAKEN = 128 * 1_024
const PIECE = 8 * 1_024
/** So much is drawn before that is told; the server waits far later. */
const TOLD_EVERY = 64 * 1_024

const lines = new Map<string, Line>()
const encoder = new TextEncoder()
let session: { signal: AbortSignal; ready: (refused: boolean) => Promise<boolean> } | null = null

const screens = new Map<string, TerminalRenderer>()

/** Terminals last as long as the session under which they were opened; those from before a reload are taken up again. */
export function subscribeToTerminals(signal: AbortSignal, ready: (refused: boolean) => Promise<boolean>): void {
  const { user } = useSessionStore.getState()
  if (useTerminalStore.getState().owner !== user) {
    resetTerminalStore(user)
    screens.clear()
  }
  session = { signal, ready }
  signal.addEventListener('abort', () => {
    for (const line of lines.values()) {
      line.ends.abort()
    }
    lines.clear()
    screens.clear()
    resetTerminalStore(null)
  })
  for (const [key, screen] of screens) {
    startTerminal(key, screen)
  }
}

export function closeTerminal(key: string): void {
  const line = lines.get(key)
  lines.delete(key)
  screens.delete(key)
  removeTerminal(key)
  if (!line) {
    return
  }
  const gone = () => line.ends.abort()
  if (line.hub) {
    line.hub.invoke('Stop').then(gone, gone)
  } else {
    gone()
  }
}

/** Connects a terminal with what draws it. */
export function startTerminal(key: string, screen: TerminalRenderer): void {
  screens.set(key, screen)
  if (lines.has(key) || !session || session.signal.aborted) {
    return
  }
  const line: Line = {
    screen,
    ends: new AbortController(),
    hub: null,
    typed: [],
    untaken: 0,
    received: 0,
    drawn: 0,
    told: 0,
    past: 0,
  }
  lines.set(key, line)
  void follow(key, line, session.ready)
}

/** The same terminal anew, after it ended or was not opened; or the one that another page has taken, back to here. */
export function reopenTerminal(key: string, session: string | null = null): void {
  const line = lines.get(key)
  if (!line) {
    return
  }
  line.ends.abort()
  lines.delete(key)
  line.screen.reset()
  updateTerminal(key, { state: 'opening', session, end: null })
  startTerminal(key, line.screen)
}

/** Gives the password once more, for which the server asks when the last time is long ago. */
export async function unlockTerminal(key: string, password: string): Promise<void> {
  await confirmPassword(password)
  reopenTerminal(key, useTerminalStore.getState().all.find((each) => each.key === key)?.session)
}

export function sendTerminalInput(key: string, text: string | Uint8Array): void {
  const line = lines.get(key)
  // What is typed while nobody listens would come when nobody expects it.
  if (!line || useTerminalStore.getState().all.find((each) => each.key === key)?.state !== 'open') {
    return
  }
  // xterm answers here, too, what programs ask it: a shell would take late answers for keys.
  if (line.drawn < line.past) {
    return
  }
  const bytes = typeof text === 'string' ? encoder.encode(text) : text
  for (let at = 0; at < bytes.length; at += PIECE) {
    line.typed.push(bytes.subarray(at, at + PIECE))
  }
  sendTyped(line)
}

export function resizeTerminal(key: string): void {
  const line = lines.get(key)
  if (!line) {
    return
  }
  const { columns, rows } = line.screen
  updateTerminal(key, { size: [columns, rows] })
  tell(line, (hub) => hub.invoke('Resize', columns, rows))
}

function sendTyped(line: Line): void {
  while (line.typed.length > 0 && line.untaken < MOST_UNTAKEN) {
    const bytes = line.typed.shift()
    if (!bytes) {
      return
    }
    line.untaken += bytes.length
    tell(line, (hub) => hub.invoke('Input', bytes))
  }
}

/** What does not arrive is of a connection that is gone, which is told elsewhere. */
function tell(line: Line, call: (hub: HubClient<TerminalHub, TerminalClient>) => Promise<unknown>): void {
  if (line.hub) {
    call(line.hub).catch(() => {})
  }
}

async function follow(key: string, line: Line, ready: (refused: boolean) => Promise<boolean>): Promise<void> {
  const hub = createHubClient<TerminalHub, TerminalClient>('/hubs/terminal', new MessagePackHubProtocol())
  const over = (code: string, words: string) => {
    // One that was taken over goes on elsewhere, and can be taken back; another sign-in gives the password for that.
    const gone = code === 'TAKEN_OVER' || code === 'PASSWORD_NEEDED' ? {} : { session: null }
    updateTerminal(key, { state: 'over', ...gone, end: { code, words } })
    line.hub = null
    line.ends.abort()
  }
  hub.on('Ready', (id, title, past) => {
    line.past = past
    updateTerminal(key, { state: 'open', session: id, title, end: null })
    resizeTerminal(key)
  })
  hub.on('Output', (bytes, cursor) => output(line, bytes, cursor))
  hub.on('Taken', (bytes) => {
    line.untaken = Math.max(0, line.untaken - bytes)
    sendTyped(line)
  })
  hub.on('Exited', (code) =>
    over('EXITED', code === null ? 'A signal ended it.' : `Ended with exit code ${code}.`),
  )
  hub.on('Failed', (code, message) => {
    if (code !== 'TYPED_TOO_FAST' && code !== 'BAD_SIZE') {
      over(code, message)
    }
  })
  updateTerminal(key, { state: 'opening' })
  await hub.keepConnected(line.ends.signal, {
    beforeConnect: ready,
    onConnected: () => {
      line.hub = hub
      line.typed.length = 0
      line.untaken = 0
      line.told = line.drawn
      const {
        session: id,
        cluster,
        target,
      } = useTerminalStore.getState().all.find((each) => each.key === key) ?? {}
      const { columns, rows } = line.screen
      if (id) {
        tell(line, () => hub.invoke('Attach', id, line.received))
      } else if (cluster && target) {
        tell(line, () => hub.invoke('Start', cluster, target, columns, rows))
      }
    },
    onDisconnected: () => {
      line.hub = null
      if (!line.ends.signal.aborted) {
        updateTerminal(key, { state: 'away' })
      }
    },
  })
}

function output(line: Line, bytes: Uint8Array, cursor: number): void {
  if (cursor - bytes.length !== line.received) {
    line.screen.reset()
  }
  line.received = cursor
  line.screen.write(bytes, () => {
    line.drawn = cursor
    if (cursor - line.told < TOLD_EVERY) {
      return
    }
    line.told = cursor
    tell(line, (hub) => hub.invoke('Drawn', cursor))
  })
}
