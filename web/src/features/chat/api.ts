import type { ChatConversation, ChatProvider, ChatSession } from '../../contract/rest.gen.ts'
import { request, requestText, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

const conversationUrl = (id: string) => buildPath('api', 'chat', 'sessions', id)

export const getConversations = (search: string): Promise<readonly ChatSession[]> =>
  request('/api/chat/sessions', { query: { search: search === '' ? null : search } })

export const getConversation = (id: string): Promise<ChatConversation> => request(conversationUrl(id))

export const deleteConversation = (id: string): Promise<void> =>
  requestVoid(conversationUrl(id), { method: 'DELETE' })

export const renameConversation = (id: string, title: string): Promise<void> =>
  requestVoid(conversationUrl(id), { method: 'PATCH', body: { title } })

export const exportConversation = (id: string): Promise<string> =>
  requestText(`${conversationUrl(id)}/export`, { query: { format: 'markdown' } })

export const getChatProviders = (): Promise<readonly ChatProvider[]> => request('/api/chat/providers')
