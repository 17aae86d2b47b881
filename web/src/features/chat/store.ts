import type { RunEvent, TurnEvent } from '../../contract/hubs.gen.ts'
import type { ChatChoice, ChatLine, ChatProposal, ChatToolLine, ResultView } from '../../contract/rest.gen.ts'
import type { ErrorDescription } from '../../lib/api/errors.ts'
import { createStore } from '../../lib/createStore.ts'
import { formatPercent } from '../../lib/format.ts'

/** An answer in progress. */
export interface StreamingReply {
  readonly runId: string
  readonly session: string
  /** The position of the last event received. A reconnect resumes from here. */
  readonly cursor: number
  readonly text: string
  readonly provider: string | null
  readonly model: string | null
  readonly reasons: readonly string[]
  readonly providerErrors: readonly string[]
  readonly tools: readonly ChatToolLine[]
  /** Progress text by call id. */
  readonly progress: Readonly<Record<string, string>>
  readonly proposals: readonly ChatProposal[]
  readonly choices: readonly ChatChoice[]
  readonly results: readonly ResultView[]
  readonly unproven: string | null
  readonly finished: boolean
}

export interface ConversationState {
  /** Null until the conversation is loaded. */
  readonly lines: readonly ChatLine[] | null
  readonly error: ErrorDescription | null
}

/** The input's state, carried over when a new conversation gets its own URL. */
export interface NewConversationState {
  readonly id: string
  readonly draft: string
  readonly inputFocused: boolean
}

interface ChatState {
  /** True once the assistant has been opened. The hub connects only then. */
  readonly enabled: boolean
  readonly connected: boolean
  /** One entry for each mounted conversation: the page's and the drawer's. */
  readonly openConversationIds: readonly string[]
  readonly drawerConversationId: string | null
  readonly newConversation: NewConversationState | null
  readonly conversations: Readonly<Record<string, ConversationState>>
  /** By conversation id. */
  readonly streamingReplies: Readonly<Record<string, StreamingReply>>
  /** Increases whenever the list of conversations changes. */
  readonly listVersion: number
  /** Empty for automatic selection. */
  readonly selectedProvider: string
}

const initialState: Omit<ChatState, 'connected'> = {
  enabled: false,
  openConversationIds: [],
  drawerConversationId: null,
  newConversation: null,
  conversations: {},
  streamingReplies: {},
  listVersion: 0,
  selectedProvider: '',
}

export const useChatStore = createStore<ChatState>('chat', () => ({ ...initialState, connected: false }))

export const resetChatStore = (): void => useChatStore.setState(initialState)

/** Records that a conversation is displayed. Returns the function that undoes this. */
export function markConversationOpen(id: string): () => void {
  useChatStore.setState(({ openConversationIds: ids }) => ({ openConversationIds: [...ids, id] }))
  return () =>
    useChatStore.setState(({ openConversationIds: ids }) => ({
      openConversationIds: ids.filter((_, index) => index !== ids.indexOf(id)),
    }))
}

export const createStreamingReply = (runId: string, session: string): StreamingReply => ({
  runId,
  session,
  cursor: 0,
  text: '',
  provider: null,
  model: null,
  reasons: [],
  providerErrors: [],
  tools: [],
  progress: {},
  proposals: [],
  choices: [],
  results: [],
  unproven: null,
  finished: false,
})

export const setConversationState = (id: string, conversation: ConversationState): void =>
  useChatStore.setState(({ conversations }) => ({ conversations: { ...conversations, [id]: conversation } }))

export function setStreamingReply(session: string, reply: StreamingReply | null): void {
  useChatStore.setState(({ streamingReplies: { [session]: _, ...others } }) => ({
    streamingReplies: reply === null ? others : { ...others, [session]: reply },
  }))
}

const updateTool = (
  reply: StreamingReply,
  callId: string,
  changes: Partial<ChatToolLine>,
): StreamingReply => ({
  ...reply,
  tools: reply.tools.map((tool) => (tool.callId === callId ? { ...tool, ...changes } : tool)),
})

const endParagraph = (text: string) => (text === '' || text.endsWith('\n') ? text : `${text}\n\n`)

type EventReducers = {
  [K in TurnEvent['$type']]: (
    reply: StreamingReply,
    event: Extract<TurnEvent, { $type: K }>,
  ) => StreamingReply
}

const reducers: EventReducers = {
  begun: (reply) => reply,
  routed: (reply, { provider, model, reasons, providerErrors }) => ({
    ...reply,
    provider,
    model,
    reasons: [...reply.reasons, ...reasons],
    providerErrors: [...reply.providerErrors, ...providerErrors],
  }),
  token: (reply, { text }) => ({ ...reply, text: reply.text + text }),
  toolStarted: (reply, { callId, tool, args, tier }) => ({
    ...reply,
    text: endParagraph(reply.text),
    tools: [
      ...reply.tools,
      {
        callId,
        name: tool,
        args,
        tier,
        status: null,
        verdict: null,
        isError: false,
        summary: null,
        auditId: null,
        approvalId: null,
        milliseconds: null,
        verification: null,
      },
    ],
  }),
  toolProgress: (reply, { callId, text, share }) => ({
    ...reply,
    progress: {
      ...reply.progress,
      [callId]: share === null ? text : `${formatPercent(share)}: ${text}`,
    },
  }),
  toolFinished: (
    reply,
    { callId, status, verdict, isError, summary, auditId, milliseconds, verification, result, cause },
  ) =>
    updateTool(reply, callId, {
      status,
      verdict,
      isError,
      summary,
      auditId,
      milliseconds,
      verification: verification ?? null,
      result: result ?? null,
      ...(cause && { cause }),
    }),
  approvalNeeded: (reply, { callId, approvalId }) => updateTool(reply, callId, { approvalId }),
  proposed: (reply, { tool, args, dialogTitle }) => ({
    ...reply,
    proposals: [...reply.proposals, { tool, args, dialogTitle }],
  }),
  suggested: (reply, { choices }) => ({ ...reply, choices }),
  presented: (reply, { results }) => ({ ...reply, results }),
  unproven: (reply, { sentence }) => ({ ...reply, unproven: sentence }),
  usage: (reply) => reply,
  timing: (reply) => reply,
  finished: (reply) => ({ ...reply, finished: true }),
  failed: (reply, { message }) => ({ ...reply, text: endParagraph(reply.text) + message, finished: true }),
}

/** Applies an event to its streaming reply. Events that a reconnect replays are skipped. */
export function applyRunEvent({ runId, cursor, happened: event }: RunEvent): void {
  const reply = Object.values(useChatStore.getState().streamingReplies).find(
    (candidate) => candidate.runId === runId,
  )
  if (!reply || cursor <= reply.cursor) {
    return
  }
  const reduce = reducers[event.$type] as (reply: StreamingReply, event: TurnEvent) => StreamingReply
  setStreamingReply(reply.session, { ...reduce(reply, event), cursor })
}
