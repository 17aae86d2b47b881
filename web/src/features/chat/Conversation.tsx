import { useEffect, useMemo, useRef } from 'react'
import type { ChatLine } from '../../contract/rest.gen.ts'
import { loadConversation, sendChatMessage, cancelChatRun } from './live.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { readAnswerAloud } from '../voice/live.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { type StreamingReply, useChatStore } from './store.ts'
import { useDraft } from '../auth/useDraft.ts'
import { navigate } from '../../lib/navigation.ts'
import { useVoicePreferences } from '../voice/store.ts'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { Composer } from './Composer.tsx'
import { getLastUserMessage, applyToolOutcomes } from './messages/transcript.ts'
import { Message } from './messages/Message.tsx'

const EXAMPLES = [
  'Is everything all right?',
  'What uses the most memory?',
  'Which guests have no backup?',
  'What happened last night?',
]
/** Whoever has scrolled up reads, and is not pulled down. */
const NEAR = 120

/** What an answer that is being given has come to, as a line. */
const asLine = (live: StreamingReply, number: number): ChatLine => ({
  number,
  role: 'assistant',
  text: live.text,
  at: '',
  provider: live.provider,
  tools: live.tools,
  details: {
    model: live.model,
    reasons: live.reasons,
    usage: null,
    unproven: live.unproven,
    proposals: live.proposals,
    error: null,
    stopped: false,
    cut: null,
    timing: null,
  },
})

interface Edited {
  readonly number: number
  readonly text: string
}

export function Conversation({ id }: { id: string | null }) {
  const talk = useChatStore(({ conversations: talks }) => (id === null ? undefined : talks[id]))
  const live = useChatStore((chats) => (id === null ? undefined : chats.streamingReplies[id]))
  const begun = useChatStore((chats) => (chats.newConversation?.id === id ? chats.newConversation : null))
  const [text, setText] = useDraft('chat', begun?.draft ?? '')
  /** What was asked before, being put in other words; what was being written stays as it is. */
  const [edited, setEdited] = useDraft<Edited | null>('chat edited', null)
  const provider = useChatStore((chats) => chats.selectedProvider)
  const { busy, refusal, run } = useOrder()
  const box = useRef<HTMLDivElement>(null)
  const told = talk?.lines
  const lines = useMemo(() => applyToolOutcomes(told ?? []), [told])
  const answering = live !== undefined && !live.finished

  useEffect(() => {
    useChatStore.setState({ openConversationId: id, newConversation: null })
    if (id !== null) {
      void loadConversation(id)
    }
    return () => useChatStore.setState({ openConversationId: null })
  }, [id])
  // Their last words are what is looked at, as long as nobody has scrolled away from them.
  const near = useRef(true)
  const shown = `${lines.length} ${live?.text.length ?? 0} ${live?.tools.length ?? 0}`
  useEffect(() => {
    if (shown && near.current) {
      box.current?.scrollTo({ top: box.current.scrollHeight })
    }
  }, [shown])

  const { last, replaceable } = getLastUserMessage(lines)
  const inPlace = edited !== null && edited.number === replaceable?.number

  /** False when it was not taken; the draft is what is being written beside it. */
  const say = async (message: string, from: number | null = null, draft = text): Promise<boolean> => {
    const words = message.trim()
    if (words === '' || busy || answering) {
      return false
    }
    near.current = true
    const writing = document.activeElement?.closest('.chat-write') != null
    return run(async () => {
      const session = await sendChatMessage({
        message: words,
        sessionId: id,
        provider: provider === '' ? null : provider,
        from,
      })
      const answer = useChatStore.getState().streamingReplies[session]?.runId
      if (answer && useVoicePreferences.getState().answers) {
        void readAnswerAloud(answer, answer)
      }
      if (id !== null) {
        return
      }
      useChatStore.setState({ newConversation: { id: session, draft, inputFocused: writing } })
      navigate(buildPath('chat', session))
    })
  }
  const write = async () => {
    if (edited === null) {
      if (await say(text, null, '')) {
        setText('')
      }
    } else if (await say(edited.text, inPlace ? edited.number : null)) {
      setEdited(null)
    }
  }
  const again = (line: ChatLine) =>
    line === lines.at(-1) && replaceable ? () => void say(replaceable.text, replaceable.number) : null
  const edit = (line: ChatLine) =>
    line === last ? () => setEdited({ number: line.number, text: line.text }) : null

  return (
    <section className="chat-talk" aria-label="Conversation">
      <div
        ref={box}
        className="chat-lines"
        role="log"
        aria-live="polite"
        aria-busy={answering}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
        tabIndex={0}
        onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
          near.current = scrollHeight - scrollTop - clientHeight < NEAR
        }}
      >
        {id !== null && (
          <QueryBoundary
            subject="this conversation"
            query={{
              value: talk?.lines ?? null,
              refusal: talk?.error ?? null,
              busy: false,
              reload: () => void loadConversation(id),
            }}
          >
            {() => null}
          </QueryBoundary>
        )}
        {id === null && <Begin onPick={(words) => void say(words)} />}
        {lines.map((line) => (
          <Message
            key={line.number}
            line={line}
            newest={line === lines.at(-1) && !answering}
            onSay={(words) => void say(words)}
            onAgain={answering ? null : again(line)}
            onEdit={answering ? null : edit(line)}
          />
        ))}
        {live && (
          <Message
            line={asLine(live, 0)}
            progress={live.progress}
            waiting={answering}
            newest={false}
            onSay={() => {}}
            onAgain={null}
            onEdit={null}
          />
        )}
      </div>
      <ErrorMessage error={refusal} />
      <Composer
        text={edited?.text ?? text}
        provider={provider}
        editing={edited && (inPlace ? 'inPlace' : 'anew')}
        busy={busy}
        writing={begun?.inputFocused ?? false}
        onText={(words) => (edited ? setEdited({ ...edited, text: words }) : setText(words))}
        onProvider={(speaker) => useChatStore.setState({ selectedProvider: speaker })}
        onSend={() => void write()}
        onStop={answering ? () => void run(() => cancelChatRun(live.runId)) : null}
        onLeave={() => setEdited(null)}
      />
    </section>
  )
}

function Begin({ onPick }: { onPick: (text: string) => void }) {
  return (
    <div className="chat-begin">
      <p>
        Ask about any node, guest, storage, backup or task, or say what to do. What needs consent asks for it.
      </p>
      <ul>
        {EXAMPLES.map((example) => (
          <li key={example}>
            <button type="button" className="btn" onClick={() => onPick(example)}>
              {example}
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}
