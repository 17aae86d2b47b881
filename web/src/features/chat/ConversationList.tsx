import { useEffect, useState } from 'react'
import { deleteConversation, renameConversation, getConversations, exportConversation } from './api.ts'
import type { ChatSession } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { type Order, useOrder } from '../../hooks/useOrder.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { saveTextFile } from '../../lib/saveFile.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { useChatStore } from './store.ts'
import { navigate } from '../../lib/navigation.ts'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import './conversation-list.css'

/** The conversations there are, and what can be done with one. */
export function ConversationList({ chosen }: { chosen: string | null }) {
  const [words, setWords] = useState('')
  const search = useDebouncedValue(words.trim())
  const asked = useAnswer(`chats ${search}`, () => getConversations(search))
  const listed = useChatStore((chats) => chats.listVersion)
  const order = useOrder()
  /** Where there is no room beside the conversation, the others are shown when asked for. */
  const [open, setOpen] = useState(false)
  const { reload } = asked
  useEffect(() => {
    if (listed > 0) {
      reload()
    }
  }, [listed, reload])
  return (
    <nav className="chat-past" aria-label="Conversations" data-open={open}>
      <a className="btn" href="/chat">
        New conversation
      </a>
      <button type="button" className="btn chat-others" aria-expanded={open} onClick={() => setOpen(!open)}>
        Earlier ones
      </button>
      <input
        type="search"
        className="field"
        aria-label="Search conversations"
        placeholder="Search"
        maxLength={200}
        value={words}
        onChange={(event) => setWords(event.target.value)}
      />
      <ErrorMessage error={order.refusal} />
      <QueryBoundary subject="your conversations" query={asked}>
        {(all) =>
          all.length === 0 ? (
            <p className="dim">{search === '' ? 'None yet.' : 'Those words stand in none.'}</p>
          ) : (
            <ul>
              {all.map((session) => (
                <One key={session.id} session={session} chosen={session.id === chosen} order={order} />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
    </nav>
  )
}

interface OneProps {
  readonly session: ChatSession
  readonly chosen: boolean
  readonly order: Order
}

function One({ session: { id, title }, chosen, order: { busy, run } }: OneProps) {
  const [naming, setNaming] = useState<string | null>(null)
  if (naming !== null) {
    return (
      <li>
        <form
          className="chat-naming"
          onSubmit={(event) => {
            event.preventDefault()
            void run(() => renameConversation(id, naming)).then((done) => done && setNaming(null))
          }}
        >
          <input
            className="field"
            ref={(field) => field?.focus()}
            aria-label="Title"
            required
            maxLength={200}
            value={naming}
            onChange={(event) => setNaming(event.target.value)}
            onKeyDown={(event) => event.key === 'Escape' && setNaming(null)}
          />
          <button type="submit" className="btn" disabled={busy}>
            Save
          </button>
        </form>
      </li>
    )
  }
  const drop = () =>
    run(async () => {
      await deleteConversation(id)
      if (chosen) {
        navigate('/chat')
      }
    })
  return (
    <li>
      <a href={buildPath('chat', id)} aria-current={chosen ? 'page' : undefined}>
        {title}
      </a>
      {chosen && (
        <span className="chat-deeds">
          <button type="button" onClick={() => setNaming(title)}>
            Rename
          </button>
          <button
            type="button"
            disabled={busy}
            onClick={() => run(async () => saveTextFile(`${title}.md`, await exportConversation(id), 'text/markdown'))}
          >
            Export
          </button>
        </span>
      )}
      <button
        type="button"
        className="chat-drop"
        disabled={busy}
        aria-label={`Delete “${title}”`}
        onClick={drop}
      >
        ×
      </button>
    </li>
  )
}
