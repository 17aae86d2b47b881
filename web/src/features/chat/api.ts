import type { ChatConversation, ChatProvider, ChatSession } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'

export const getConversations = (search: string): Promise<readonly ChatSession[]> =>
  api.get('/api/chat/sessions', { query: { search: search === '' ? null : search } })

export const getConversation = (id: string): Promise<ChatConversation> =>
  api.get('/api/chat/sessions/{id}', { path: { id } })

export const deleteConversation = (id: string): Promise<void> =>
  api.delete('/api/chat/sessions/{id}', { path: { id } })

export const renameConversation = (id: string, title: string): Promise<void> =>
  api.patch('/api/chat/sessions/{id}', { path: { id }, body: { title } })

export const exportConversation = (id: string): Promise<string> =>
  api
    .send('get', '/api/chat/sessions/{id}/export', { path: { id }, query: { format: 'markdown' } })
    .then((response) => response.text())

export const getChatProviders = (): Promise<readonly ChatProvider[]> => api.get('/api/chat/providers')
