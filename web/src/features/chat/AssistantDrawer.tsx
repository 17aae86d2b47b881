import { Link } from '@tanstack/react-router'
import { Maximize2, Plus, X } from 'lucide-react'
import { type MouseEvent, useEffect, useRef, useState } from 'react'
import { useIsPhone } from '../../hooks/useIsPhone.ts'
import { browserHistory } from '../../lib/routing/navigation.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useClusterStore } from '../clusters/store.ts'
import { Conversation } from './Conversation.tsx'
import { type AssistantContext, toChatContext } from './pageContext.ts'
import { useChatStore } from './store.ts'
import './assistant-drawer.css'

interface Props {
  readonly context: AssistantContext
  readonly onClose: () => void
}

const selectConversation = (id: string | null) => useChatStore.setState({ drawerConversationId: id })

/** The assistant beside the current page. It is not modal, and its conversation continues across pages. */
export default function AssistantDrawer({ context, onClose }: Props) {
  const id = useChatStore((state) => state.drawerConversationId)
  const clusterName = useClusterStore(({ clusters }) => clusters[context.cluster]?.header.name)
  const [opener] = useState(() => document.activeElement)
  const drawer = useRef<HTMLElement>(null)
  // The context is removed for the current resource only.
  const [removedKey, setRemovedKey] = useState<string | null>(null)
  const [resetCount, setResetCount] = useState(0)

  // On a phone, the drawer covers the page, so it makes way for the page that the user opens.
  const coversPage = useIsPhone()
  useEffect(() => {
    if (!coversPage) {
      return undefined
    }
    return browserHistory.subscribe(({ action }) => action.type !== 'REPLACE' && onClose())
  }, [coversPage, onClose])
  // A link to the page behind the drawer adds no history entry.
  const closeOnLink = ({ target }: MouseEvent) => {
    if (coversPage && target instanceof Element && target.closest('a[href^="/"]')) {
      onClose()
    }
  }

  const pageContext = toChatContext(context)
  const contextKey = JSON.stringify(pageContext)
  if (removedKey !== null && removedKey !== contextKey) {
    setRemovedKey(null)
  }
  const isIncluded = removedKey !== contextKey
  const isResource = (context.vmid ?? context.node ?? context.storage) !== undefined
  const contextLabel = isResource ? context.title : `Cluster ${clusterName ?? context.cluster}`

  const focusInput = () => drawer.current?.querySelector('textarea')?.focus()
  const close = () => {
    if (opener instanceof HTMLElement) {
      opener.focus()
    }
    onClose()
  }
  const startNewConversation = () => {
    selectConversation(null)
    setResetCount(resetCount + 1)
  }
  const toggleContext = () => {
    setRemovedKey(isIncluded ? contextKey : null)
    focusInput()
  }

  return (
    <aside
      ref={drawer}
      className="assistant-drawer"
      aria-label="Assistant"
      onClick={closeOnLink}
      onKeyDown={(event) => {
        if (event.key === 'Escape' && !event.defaultPrevented && !event.nativeEvent.isComposing) {
          close()
        }
      }}
    >
      <div className="assistant-header">
        <h2>Assistant</h2>
        <button type="button" className="btn btn-small" disabled={id === null} onClick={startNewConversation}>
          <Plus size={14} /> New conversation
        </button>
        <Link
          className="btn btn-bare btn-icon"
          to={id === null ? '/chat' : buildPath('chat', id)}
          aria-label="Open full page"
          title="Open full page, with history and voice input"
          onClick={onClose}
        >
          <Maximize2 size={14} />
        </Link>
        <button type="button" className="btn btn-bare btn-icon" aria-label="Close assistant" onClick={close}>
          <X size={16} />
        </button>
      </div>
      <Conversation
        key={resetCount}
        id={id}
        placement="drawer"
        context={isIncluded ? pageContext : null}
        onCreated={(created) => selectConversation(created.id)}
      >
        {pageContext && isIncluded && (
          <p className="assistant-context">
            <span className="truncate">
              Context: <b>{contextLabel}</b>
            </span>
            <button
              type="button"
              className="btn btn-bare btn-icon"
              aria-label="Remove context"
              onClick={toggleContext}
            >
              <X size={14} />
            </button>
          </p>
        )}
        {pageContext && !isIncluded && (
          <p className="assistant-context" data-removed>
            <button type="button" className="btn btn-bare btn-small" onClick={toggleContext}>
              <Plus size={14} /> <span className="truncate">Add context: {contextLabel}</span>
            </button>
          </p>
        )}
      </Conversation>
    </aside>
  )
}
