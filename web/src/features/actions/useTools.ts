import { useQuery } from '@tanstack/react-query'
import { getTools } from './api.ts'

const STALE_TIME_MS = 300_000

export const useTools = () => useQuery({ queryKey: ['tools'], queryFn: getTools, staleTime: STALE_TIME_MS })
