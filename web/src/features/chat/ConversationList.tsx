import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Menu } from '../../components/overlays/Menu.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { ChatSession } from '../../contract/rest.gen.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { saveTextFile } from '../../lib/browser/saveFile.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { deleteConversation, exportConversation, renameConversation } from './api.ts'
import { useChatStore } from './store.ts'
import { useConversations } from './useConversations.ts'
import './conversation-list.css'

interface Props {
  readonly selectedId: string | null
  readonly onSelect: () => void
}

export function ConversationList({ selectedId, onSelect }: Props) {
  const client = useQueryClient()
  const [searchText, setSearchText] = useState('')
  const [renaming, setRenaming] = useState<ChatSession | null>(null)
  const search = useDebouncedValue(searchText.trim())
  const query = useConversations(search)
  const download = useMutation({
    mutationFn: async ({ id, title }: ChatSession) =>
      saveTextFile(`${title}.md`, await exportConversation(id), 'text/markdown'),
  })
  const remove = useMutation({
    mutationFn: deleteConversation,
    onSuccess: (_, id) => {
      if (useChatStore.getState().drawerConversationId === id) {
        useChatStore.setState({ drawerConversationId: null })
      }
      if (id === selectedId) {
        navigate('/chat')
      }
      return client.invalidateQueries({ queryKey: ['conversations'] })
    },
  })
  const renderItem = (conversation: ChatSession) => (
    <li key={conversation.id}>
      <Link
        className="truncate"
        to={buildPath('chat', conversation.id)}
        title={conversation.title}
        onClick={onSelect}
      >
        {conversation.title}
      </Link>
      <Menu
        label={`Actions for “${conversation.title}”`}
        items={() => [
          { label: 'Rename…', onSelect: () => setRenaming(conversation) },
          { label: 'Export as Markdown', onSelect: () => download.mutate(conversation) },
          'separator',
          { label: 'Delete conversation', danger: true, onSelect: () => remove.mutate(conversation.id) },
        ]}
      />
    </li>
  )
  const emptyText = search === '' ? 'No conversations' : 'No results'
  return (
    <nav className="conversation-list" aria-label="Conversations">
      <input
        type="search"
        className="field"
        aria-label="Search conversations"
        placeholder="Search conversations"
        maxLength={200}
        value={searchText}
        onChange={(event) => setSearchText(event.target.value)}
      />
      <ErrorMessage error={remove.error ?? download.error} />
      <QueryBoundary subject="conversations" query={query}>
        {(items) =>
          items.length === 0 ? <p className="dim">{emptyText}</p> : <ul>{items.map(renderItem)}</ul>
        }
      </QueryBoundary>
      {renaming && <RenameDialog conversation={renaming} onClose={() => setRenaming(null)} />}
    </nav>
  )
}

function RenameDialog({
  conversation,
  onClose,
}: {
  readonly conversation: ChatSession
  readonly onClose: () => void
}) {
  const client = useQueryClient()
  const [title, setTitle] = useState(conversation.title)
  const rename = useMutation({
    mutationFn: () => renameConversation(conversation.id, title),
    onSuccess: () => client.invalidateQueries({ queryKey: ['conversations'] }).then(onClose),
  })
  return (
    <TitledDialog title="Rename conversation" onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={rename.isPending}
        error={rename.error}
        onSubmit={() => rename.mutate()}
        onCancel={onClose}
      >
        <Field
          label="Title"
          required
          maxLength={200}
          value={title}
          onChange={(event) => setTitle(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
