import { create } from 'zustand'
import type { RunEvent, TurnEvent } from '../../contract/hubs.gen.ts'
import type { ChatLine, ChatProposal, ChatToolLine } from '../../contract/rest.gen.ts'
import type { Refusal } from '../../hooks/answers.ts'

/** An answer that is being given, as far as it has come. */
export interface StreamingReply {
  readonly runId: string
  readonly session: string
  /** Where its events are to be read on from. */
  readonly cursor: number
  readonly text: string
  readonly provider: string | null
  readonly model: string | null
  readonly reasons: readonly string[]
  readonly tools: readonly ChatToolLine[]
  /** How far a call is, by its id. */
  readonly progress: Readonly<Record<string, string>>
  readonly proposals: readonly ChatProposal[]
  readonly unproven: string | null
  readonly finished: boolean
}

/** A conversation that is looked at. */
export interface ConversationState {
  /** Null before they were read. */
  readonly lines: readonly ChatLine[] | null
  readonly error: Refusal | null
}

export interface NewConversationState {
  readonly id: string
  /** What was being written, other than what was sent. */
  readonly draft: string
  readonly inputFocused: boolean
}

export const useChatStore = create<{
  /** Somebody looks at conversations: from then on they are followed. */
  readonly enabled: boolean
  readonly connected: boolean
  /** The conversation that is on the screen. */
  readonly openConversationId: string | null
  /** The one that has just begun here: at its new address one goes on writing. */
  readonly newConversation: NewConversationState | null
  readonly conversations: Readonly<Record<string, ConversationState>>
  /** By the conversation that the answer is given in. */
  readonly streamingReplies: Readonly<Record<string, StreamingReply>>
  /** Grows whenever the list of conversations is another. */
  readonly listVersion: number
  /** Who is to answer; empty for whoever suits. */
  readonly selectedProvider: string
}>(() => ({
  enabled: false,
  connected: false,
  openConversationId: null,
  newConversation: null,
  conversations: {},
  streamingReplies: {},
  listVersion: 0,
  selectedProvider: '',
}))

export const resetChatStore = (): void =>
  useChatStore.setState({ enabled: false, openConversationId: null, newConversation: null, conversations: {}, streamingReplies: {}, listVersion: 0, selectedProvider: '' })

export const createStreamingReply = (runId: string, session: string): StreamingReply => ({
  runId,
  session,
  cursor: 0,
  text: '',
  provider: null,
  model: null,
  reasons: [],
  tools: [],
  progress: {},
  proposals: [],
  unproven: null,
  finished: false,
})

export const setConversationState = (id: string, talk: ConversationState): void =>
  useChatStore.setState(({ conversations: talks }) => ({ conversations: { ...talks, [id]: talk } }))

export function setStreamingReply(session: string, live: StreamingReply | null): void {
  useChatStore.setState(({ streamingReplies: { [session]: _, ...others } }) => ({
    streamingReplies: live === null ? others : { ...others, [session]: live },
  }))
}

const change = (live: StreamingReply, callId: string, by: Partial<ChatToolLine>): StreamingReply => ({
  ...live,
  tools: live.tools.map((tool) => (tool.callId === callId ? { ...tool, ...by } : tool)),
})

const paragraph = (text: string) => (text === '' || text.endsWith('\n') ? text : `${text}\n\n`)

type Kinds = { [K in TurnEvent['$type']]: (live: StreamingReply, event: Extract<TurnEvent, { $type: K }>) => StreamingReply }

const kinds: Kinds = {
  begun: (live) => live,
  routed: (live, { provider, model, reasons }) => ({
    ...live,
    provider,
    model,
    reasons: [...live.reasons, ...reasons],
  }),
  token: (live, { text }) => ({ ...live, text: live.text + text }),
  toolStarted: (live, { callId, tool, args, tier }) => ({
    ...live,
    text: paragraph(live.text),
    tools: [
      ...live.tools,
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
      },
    ],
  }),
  toolProgress: (live, { callId, text, share }) => ({
    ...live,
    progress: {
      ...live.progress,
      [callId]: share === null ? text : `${Math.round(share * 100)} %: ${text}`,
    },
  }),
  toolFinished: (live, { callId, status, verdict, isError, summary, auditId, milliseconds }) =>
    change(live, callId, { status, verdict, isError, summary, auditId, milliseconds }),
  approvalNeeded: (live, { callId, approvalId }) => change(live, callId, { approvalId }),
  proposed: (live, { tool, args }) => ({ ...live, proposals: [...live.proposals, { tool, args }] }),
  unproven: (live, { sentence }) => ({ ...live, unproven: sentence }),
  usage: (live) => live,
  timing: (live) => live,
  finished: (live) => ({ ...live, finished: true }),
  failed: (live, { message }) => ({ ...live, text: paragraph(live.text) + message, finished: true }),
}

/** What a run tells, once and in its order: what was told before is passed over. */
export function applyRunEvent({ runId, cursor, happened }: RunEvent): void {
  const live = Object.values(useChatStore.getState().streamingReplies).find((each) => each.runId === runId)
  if (!live || cursor <= live.cursor) {
    return
  }
  const apply = kinds[happened.$type] as (live: StreamingReply, event: TurnEvent) => StreamingReply
  setStreamingReply(live.session, { ...apply(live, happened), cursor })
}
