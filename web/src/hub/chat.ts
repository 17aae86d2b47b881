import { conversation } from '../api/chat.ts'
import type { ChatChange, ChatClient, ChatHub, ChatRequest } from '../contract/hubs.gen.ts'
import { until } from '../lib/until.ts'
import { begun, setLive, setTalk, told, useChats } from '../stores/chat.ts'
import { epoch } from '../stores/epoch.ts'
import { connect, type Hub } from './connect.ts'
import { refusalOf } from './useAnswer.ts'

const AWAY = 'The server cannot be reached at the moment; nothing was sent. It is tried again by itself.'
/** Milliseconds. */
const PATIENCE = 10_000

let hub: Hub<ChatHub, ChatClient> | null = null
/** How often each conversation was asked for. */
const reads = new Map<string, number>()

/** Follows conversations from when somebody looks at them. */
export async function followChats(
  signal: AbortSignal,
  ready: (refused: boolean) => Promise<boolean>,
): Promise<void> {
  if (!(await until(useChats, ({ wanted }) => wanted, signal))) {
    return
  }
  const mine = connect<ChatHub, ChatClient>('/hubs/chat')
  mine.on('Told', (event) => {
    if (!signal.aborted) {
      told(event)
    }
  })
  mine.on('Changed', (change) => {
    if (!signal.aborted) {
      changed(change)
    }
  })
  mine.on('Failed', () => {})
  hub = mine
  await mine.keep(signal, {
    prepare: ready,
    connected: () => {
      useChats.setState(({ listed }) => ({ linked: true, listed: listed + 1 }))
      // The others are read when they are looked at again.
      const { open } = useChats.getState()
      if (open !== null) {
        void read(open)
      }
      for (const { runId, cursor } of Object.values(useChats.getState().live)) {
        attach(runId, cursor)
      }
    },
    lost: () => useChats.setState({ linked: false }),
  })
  if (hub === mine) {
    hub = null
  }
}

/** What is said while the connection is still being made waits for it. */
async function linked(): Promise<Hub<ChatHub, ChatClient>> {
  await until(useChats, (chats) => chats.linked, AbortSignal.timeout(PATIENCE))
  if (hub === null || !useChats.getState().linked) {
    throw new Error(AWAY)
  }
  return hub
}

const attach = (runId: string, cursor: number): void =>
  void hub?.call('Attach', runId, cursor).catch(() => {})

function follow(runId: string, session: string): void {
  if (useChats.getState().live[session]?.runId === runId) {
    return
  }
  setLive(session, begun(runId, session))
  attach(runId, 0)
}

function changed({ kind, sessionId, runId }: ChatChange): void {
  const { talks } = useChats.getState()
  if (kind === 'started' && runId !== null && talks[sessionId]) {
    follow(runId, sessionId)
  }
  if ((kind === 'added' || kind === 'ended') && talks[sessionId]) {
    void read(sessionId)
  }
  if (kind !== 'added') {
    useChats.setState(({ listed }) => ({ listed: listed + 1 }))
  }
}

/** Reads a conversation anew; the answer that is being given in it is followed. */
export async function read(id: string): Promise<void> {
  const asker = epoch()
  const mine = (reads.get(id) ?? 0) + 1
  reads.set(id, mine)
  // An older answer that comes last would bring back what is over.
  const counts = () => epoch() === asker && reads.get(id) === mine
  try {
    const { lines, runId } = await conversation(id)
    if (!counts()) {
      return
    }
    const live = useChats.getState().live[id]
    setTalk(id, { lines, refusal: null })
    // What is over is among the lines by now.
    if (live && live.runId !== runId) {
      setLive(id, null)
    }
    if (runId !== null) {
      follow(runId, id)
    }
  } catch (problem) {
    if (counts()) {
      setTalk(id, { lines: useChats.getState().talks[id]?.lines ?? null, refusal: refusalOf(problem) })
    }
  }
}

/** Sends a message and gives the conversation that it is in. */
export async function send(request: ChatRequest): Promise<string> {
  const { sessionId, runId, refusal } = await (await linked()).call('Send', request)
  if (sessionId === null || runId === null) {
    // What was to be replaced may be the last no more.
    if (request.from !== null && request.sessionId !== null) {
      void read(request.sessionId)
    }
    throw new Error(refusal ?? AWAY)
  }
  follow(runId, sessionId)
  if (!useChats.getState().talks[sessionId]) {
    setTalk(sessionId, { lines: null, refusal: null })
  }
  void read(sessionId)
  return sessionId
}

export async function stop(runId: string): Promise<void> {
  await (await linked()).call('Cancel', runId)
}
