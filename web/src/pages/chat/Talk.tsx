import { useEffect, useMemo, useRef } from 'react'
import type { ChatLine } from '../../contract/rest.gen.ts'
import { read, send, stop } from '../../hub/chat.ts'
import { useOrder } from '../../hub/useOrder.ts'
import { readAnswer } from '../../hub/voice.ts'
import { path } from '../../lib/match.ts'
import { type Live, useChats } from '../../stores/chat.ts'
import { useDraft } from '../../stores/drafts.ts'
import { navigate } from '../../stores/location.ts'
import { useVoiceChoices } from '../../stores/voice.ts'
import { Refused } from '../../ui/Refused.tsx'
import { Told } from '../../ui/Told.tsx'
import { Composer } from './Composer.tsx'
import { askedIn, withEnds } from './ends.ts'
import { Line } from './Line.tsx'

const EXAMPLES = [
  'Is everything all right?',
  'What uses the most memory?',
  'Which guests have no backup?',
  'What happened last night?',
]
/** Whoever has scrolled up reads, and is not pulled down. */
const NEAR = 120

/** What an answer that is being given has come to, as a line. */
const asLine = (live: Live, number: number): ChatLine => ({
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

export function Talk({ id }: { id: string | null }) {
  const talk = useChats(({ talks }) => (id === null ? undefined : talks[id]))
  const live = useChats((chats) => (id === null ? undefined : chats.live[id]))
  const begun = useChats((chats) => (chats.begun?.id === id ? chats.begun : null))
  const [text, setText] = useDraft('chat', begun?.draft ?? '')
  /** What was asked before, being put in other words; what was being written stays as it is. */
  const [edited, setEdited] = useDraft<Edited | null>('chat edited', null)
  const provider = useChats((chats) => chats.speaker)
  const { busy, refusal, run } = useOrder()
  const box = useRef<HTMLDivElement>(null)
  const told = talk?.lines
  const lines = useMemo(() => withEnds(told ?? []), [told])
  const answering = live !== undefined && !live.over

  useEffect(() => {
    useChats.setState({ open: id, begun: null })
    if (id !== null) {
      void read(id)
    }
    return () => useChats.setState({ open: null })
  }, [id])
  // Their last words are what is looked at, as long as nobody has scrolled away from them.
  const near = useRef(true)
  const shown = `${lines.length} ${live?.text.length ?? 0} ${live?.tools.length ?? 0}`
  useEffect(() => {
    if (shown && near.current) {
      box.current?.scrollTo({ top: box.current.scrollHeight })
    }
  }, [shown])

  const { last, replaceable } = askedIn(lines)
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
      const session = await send({
        message: words,
        sessionId: id,
        provider: provider === '' ? null : provider,
        from,
      })
      const answer = useChats.getState().live[session]?.runId
      if (answer && useVoiceChoices.getState().answers) {
        void readAnswer(answer, answer)
      }
      if (id !== null) {
        return
      }
      useChats.setState({ begun: { id: session, draft, writing } })
      navigate(path('chat', session))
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
          <Told
            what="this conversation"
            asked={{
              value: talk?.lines ?? null,
              refusal: talk?.refusal ?? null,
              busy: false,
              reload: () => void read(id),
            }}
          >
            {() => null}
          </Told>
        )}
        {id === null && <Begin onPick={(words) => void say(words)} />}
        {lines.map((line) => (
          <Line
            key={line.number}
            line={line}
            newest={line === lines.at(-1) && !answering}
            onSay={(words) => void say(words)}
            onAgain={answering ? null : again(line)}
            onEdit={answering ? null : edit(line)}
          />
        ))}
        {live && (
          <Line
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
      <Refused refusal={refusal} />
      <Composer
        text={edited?.text ?? text}
        provider={provider}
        editing={edited && (inPlace ? 'inPlace' : 'anew')}
        busy={busy}
        writing={begun?.writing ?? false}
        onText={(words) => (edited ? setEdited({ ...edited, text: words }) : setText(words))}
        onProvider={(speaker) => useChats.setState({ speaker })}
        onSend={() => void write()}
        onStop={answering ? () => void run(() => stop(live.runId)) : null}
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
