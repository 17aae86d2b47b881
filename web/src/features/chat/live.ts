import type { ChatChange, ChatClient, ChatHub, ChatRequest } from '../../contract/hubs.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { type ConnectionCallbacks, createHubClient, type HubClient } from '../../lib/api/realtime.ts'
import { waitForState } from '../../lib/async/waitForState.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { getTimeZone } from '../../lib/timeZone.ts'
import { getConversation } from './api.ts'
import {
  applyRunEvent,
  createStreamingReply,
  setConversationState,
  setStreamingReply,
  useChatStore,
} from './store.ts'

const NOT_CONNECTED_MESSAGE =
  'The message was not sent because the server is unreachable. Try again once it reconnects.'
const CONNECT_TIMEOUT_MS = 10_000

let hub: HubClient<ChatHub, ChatClient> | null = null
/** The number of the latest load of each conversation. */
const latestLoads = new Map<string, number>()

/** Connects to the chat hub once the assistant is first opened. */
export async function subscribeToChat(
  signal: AbortSignal,
  beforeConnect: ConnectionCallbacks['beforeConnect'],
): Promise<void> {
  if (!(await waitForState(useChatStore, (state) => state.enabled, signal))) {
    return
  }
  const client = createHubClient<ChatHub, ChatClient>('/hubs/chat')
  client.on('RunEventReceived', (event) => {
    if (!signal.aborted) {
      applyRunEvent(event)
    }
  })
  client.on('Changed', (change) => {
    if (!signal.aborted) {
      handleChange(change)
    }
  })
  client.on('Failed', () => {})
  hub = client
  await client.maintainConnection(signal, {
    beforeConnect,
    onConnected: handleConnected,
    onDisconnected: () => useChatStore.setState({ connected: false }),
  })
  if (hub === client) {
    hub = null
  }
}

function handleConnected(): void {
  useChatStore.setState(({ listVersion }) => ({ connected: true, listVersion: listVersion + 1 }))
  const { openConversationIds, streamingReplies } = useChatStore.getState()
  // Other conversations are loaded when they are next opened.
  for (const id of new Set(openConversationIds)) {
    void loadConversation(id)
  }
  for (const { runId, cursor } of Object.values(streamingReplies)) {
    attachToRun(runId, cursor)
  }
}

function handleChange({ kind, sessionId, runId }: ChatChange): void {
  const isLoaded = sessionId in useChatStore.getState().conversations
  if (isLoaded && kind === 'started' && runId !== null) {
    followRun(runId, sessionId)
  }
  if (isLoaded && (kind === 'added' || kind === 'ended')) {
    void loadConversation(sessionId)
  }
  if (kind !== 'added') {
    useChatStore.setState(({ listVersion }) => ({ listVersion: listVersion + 1 }))
  }
}

async function waitForHub(): Promise<HubClient<ChatHub, ChatClient>> {
  await waitForState(useChatStore, (state) => state.connected, AbortSignal.timeout(CONNECT_TIMEOUT_MS))
  if (hub === null || !useChatStore.getState().connected) {
    throw new Error(NOT_CONNECTED_MESSAGE)
  }
  return hub
}

const attachToRun = (runId: string, cursor: number): void =>
  void hub?.invoke('Attach', runId, cursor).catch(() => {})

function followRun(runId: string, sessionId: string): void {
  if (useChatStore.getState().streamingReplies[sessionId]?.runId !== runId) {
    setStreamingReply(sessionId, createStreamingReply(runId, sessionId))
    attachToRun(runId, 0)
  }
}

/** Loads a conversation and follows its answer, if one is in progress. */
export async function loadConversation(id: string): Promise<void> {
  const epoch = getSessionEpoch()
  const load = (latestLoads.get(id) ?? 0) + 1
  latestLoads.set(id, load)
  // A late response to an older request would restore a run that has finished.
  const isCurrent = () => getSessionEpoch() === epoch && latestLoads.get(id) === load
  try {
    const { lines, runId } = await getConversation(id)
    if (!isCurrent()) {
      return
    }
    const reply = useChatStore.getState().streamingReplies[id]
    setConversationState(id, { lines, error: null })
    // A finished reply is now one of the stored lines.
    if (reply && reply.runId !== runId) {
      setStreamingReply(id, null)
    }
    if (runId !== null) {
      followRun(runId, id)
    }
  } catch (error) {
    if (isCurrent()) {
      const lines = useChatStore.getState().conversations[id]?.lines ?? null
      setConversationState(id, { lines, error: describeError(error) })
    }
  }
}

/** Sends a message and returns the id of its conversation. Waits for the connection if necessary. */
export async function sendChatMessage(request: Omit<ChatRequest, 'timeZone'>): Promise<string> {
  const client = await waitForHub()
  const withTimeZone = { ...request, timeZone: getTimeZone() }
  const { sessionId, runId, refusal } = await client.invoke('Send', withTimeZone)
  if (sessionId === null || runId === null) {
    // The edited message may no longer be the last one.
    if (request.from !== null && request.sessionId !== null) {
      void loadConversation(request.sessionId)
    }
    throw new Error(refusal ?? NOT_CONNECTED_MESSAGE)
  }
  followRun(runId, sessionId)
  if (!useChatStore.getState().conversations[sessionId]) {
    setConversationState(sessionId, { lines: null, error: null })
  }
  void loadConversation(sessionId)
  return sessionId
}

export async function cancelChatRun(runId: string): Promise<void> {
  const client = await waitForHub()
  await client.invoke('Cancel', runId)
}
