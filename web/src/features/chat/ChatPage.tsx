import { Link } from '@tanstack/react-router'
import { Plus } from 'lucide-react'
import { useState } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { navigate } from '../../lib/routing/navigation.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { Conversation } from './Conversation.tsx'
import { ConversationList } from './ConversationList.tsx'
import { type NewConversationState, useChatStore } from './store.ts'
import './chat-page.css'

function openNewConversation(conversation: NewConversationState): void {
  useChatStore.setState({ newConversation: conversation })
  navigate(buildPath('chat', conversation.id))
}

export default function ChatPage({ params }: PageProps) {
  const id = params.id ?? null
  const [historyOpen, setHistoryOpen] = useState(false)
  const actions = (
    <>
      <button
        type="button"
        className="btn chat-history-toggle"
        aria-expanded={historyOpen}
        onClick={() => setHistoryOpen(!historyOpen)}
      >
        History
      </button>
      <Link className="btn" to="/chat" activeOptions={{ exact: true }}>
        <Plus size={14} /> New conversation
      </Link>
    </>
  )
  return (
    <Page title="Assistant" className="chat-page" actions={actions}>
      <div className="chat-layout" data-history-open={historyOpen}>
        <ConversationList selectedId={id} onSelect={() => setHistoryOpen(false)} />
        <Conversation
          key={id ?? 'new'}
          id={id}
          placement="page"
          context={null}
          onCreated={openNewConversation}
        />
      </div>
    </Page>
  )
}
