import { useQuery } from '@tanstack/react-query'
import type { ChatProvider } from '../../contract/rest.gen.ts'
import { getChatProviders } from './api.ts'

/** The providers in fallback order. Empty until they are loaded. */
export const useChatProviders = (): readonly ChatProvider[] =>
  useQuery({ queryKey: ['chatProviders'], queryFn: getChatProviders }).data ?? []
