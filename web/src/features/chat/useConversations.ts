import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { getConversations } from './api.ts'
import { useChatStore } from './store.ts'

/** The user's conversations. They are loaded again whenever the hub reports a change. */
export function useConversations(search: string) {
  const listVersion = useChatStore((state) => state.listVersion)
  return useQuery({
    queryKey: ['conversations', null, search, listVersion],
    queryFn: () => getConversations(search),
    placeholderData: keepPreviousData,
  })
}
