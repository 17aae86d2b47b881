import { useEffect } from 'react'
import type { PageProps } from '../../lib/pageDefinition.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { useChatStore } from './store.ts'
import { ConversationList } from './ConversationList.tsx'
import { Conversation } from './Conversation.tsx'
import './chat.css'

/** Conversations with Jarvis: the chosen one, or a new one, and the others beside it. */
export default function ChatPage({ params }: PageProps) {
  useDocumentTitle('Chat')
  useEffect(() => useChatStore.setState({ enabled: true }), [])
  const id = params.id ?? null
  return (
    <article className="chat">
      <h1 className="sr-only">Chat</h1>
      <ConversationList chosen={id} />
      <Conversation key={id ?? 'new'} id={id} />
    </article>
  )
}
