import { getConversation } from './api.ts'
import type { ChatChange, ChatClient, ChatHub, ChatRequest } from '../../contract/hubs.gen.ts'
import { waitForState } from '../../lib/waitForState.ts'
import { createStreamingReply, setStreamingReply, setConversationState, applyRunEvent, useChatStore } from './store.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { createHubClient, type HubClient } from '../../lib/realtime.ts'
import { refusalOf } from '../../hooks/useAnswer.ts'

const AWAY = 'The server cannot be reached at the moment; nothing was sent. It is tried again by itself.'
/** Milliseconds. */
const PATIENCE = 10_000

let hub: HubClient<ChatHub, ChatClient> | null = null
/** How often each conversation was asked for. */
const reads = new Map<string, number>()

/** Follows conversations from when somebody looks at them. */
export async function subscribeToChat(
  signal: AbortSignal,
  ready: (refused: boolean) => Promise<boolean>,
): Promise<void> {
  if (!(await waitForState(useChatStore, ({ enabled: wanted }) => wanted, signal))) {
    return
  }
  const mine = createHubClient<ChatHub, ChatClient>('/hubs/chat')
  mine.on('Told', (event) => {
    if (!signal.aborted) {
      applyRunEvent(event)
    }
  })
  mine.on('Changed', (change) => {
    if (!signal.aborted) {
      changed(change)
    }
  })
  mine.on('Failed', () => {})
  hub = mine
  await mine.keepConnected(signal, {
    beforeConnect: ready,
    onConnected: () => {
      useChatStore.setState(({ listVersion: listed }) => ({ connected: true, listVersion: listed + 1 }))
      // The others are read when they are looked at again.
      const { openConversationId: open } = useChatStore.getState()
      if (open !== null) {
        void loadConversation(open)
      }
      for (const { runId, cursor } of Object.values(useChatStore.getState().streamingReplies)) {
        attach(runId, cursor)
      }
    },
    onDisconnected: () => useChatStore.setState({ connected: false }),
  })
  if (hub === mine) {
    hub = null
  }
}

/** What is said while the connection is still being made waits for it. */
async function linked(): Promise<HubClient<ChatHub, ChatClient>> {
  await waitForState(useChatStore, (chats) => chats.connected, AbortSignal.timeout(PATIENCE))
  if (hub === null || !useChatStore.getState().connected) {
    throw new Error(AWAY)
  }
  return hub
}

const attach = (runId: string, cursor: number): void =>
  void hub?.invoke('Attach', runId, cursor).catch(() => {})

function follow(runId: string, session: string): void {
  if (useChatStore.getState().streamingReplies[session]?.runId === runId) {
    return
  }
  setStreamingReply(session, createStreamingReply(runId, session))
  attach(runId, 0)
}

function changed({ kind, sessionId, runId }: ChatChange): void {
  const { conversations: talks } = useChatStore.getState()
  if (kind === 'started' && runId !== null && talks[sessionId]) {
    follow(runId, sessionId)
  }
  if ((kind === 'added' || kind === 'ended') && talks[sessionId]) {
    void loadConversation(sessionId)
  }
  if (kind !== 'added') {
    useChatStore.setState(({ listVersion: listed }) => ({ listVersion: listed + 1 }))
  }
}

/** Reads a conversation anew; the answer that is being given in it is followed. */
export async function loadConversation(id: string): Promise<void> {
  const asker = getSessionEpoch()
  const mine = (reads.get(id) ?? 0) + 1
  reads.set(id, mine)
  // An older answer that comes last would bring back what is over.
  const counts = () => getSessionEpoch() === asker && reads.get(id) === mine
  try {
    const { lines, runId } = await getConversation(id)
    if (!counts()) {
      return
    }
    const live = useChatStore.getState().streamingReplies[id]
    setConversationState(id, { lines, error: null })
    // What is over is among the lines by now.
    if (live && live.runId !== runId) {
      setStreamingReply(id, null)
    }
    if (runId !== null) {
      follow(runId, id)
    }
  } catch (problem) {
    if (counts()) {
      setConversationState(id, { lines: useChatStore.getState().conversations[id]?.lines ?? null, error: refusalOf(problem) })
    }
  }
}

/** Sends a message and gives the conversation that it is in. */
export async function sendChatMessage(request: ChatRequest): Promise<string> {
  const { sessionId, runId, refusal } = await (await linked()).invoke('Send', request)
  if (sessionId === null || runId === null) {
    // What was to be replaced may be the last no more.
    if (request.from !== null && request.sessionId !== null) {
      void loadConversation(request.sessionId)
    }
    throw new Error(refusal ?? AWAY)
  }
  follow(runId, sessionId)
  if (!useChatStore.getState().conversations[sessionId]) {
    setConversationState(sessionId, { lines: null, error: null })
  }
  void loadConversation(sessionId)
  return sessionId
}

export async function cancelChatRun(runId: string): Promise<void> {
  await (await linked()).invoke('Cancel', runId)
}
