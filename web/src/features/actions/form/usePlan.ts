import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { randomId } from '../../../lib/randomId.ts'
import { planToolCall, type ToolCallRequest } from '../api.ts'

/**
 * Requests the gate's plan for a call, shortly after each edit.
 * `isCurrent` is true only while `preview` or `error` belongs to exactly this call.
 */
export function usePlan(call: ToolCallRequest | null) {
  const json = call && JSON.stringify({ tool: call.tool, args: call.args })
  const settledJson = useDebouncedValue(json)
  // The arguments can hold a password, so a random id stands for them in the query key.
  const planId = useMemo(() => settledJson && randomId(), [settledJson])
  const query = useQuery({
    queryKey: ['plan', planId],
    queryFn: () => planToolCall(JSON.parse(settledJson ?? '')),
    enabled: planId !== null,
    placeholderData: keepPreviousData,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  const isCurrent = json !== null && json === settledJson && !query.isFetching && !query.isPlaceholderData
  return {
    preview: json === null || query.isError ? undefined : query.data,
    error: isCurrent ? query.error : null,
    isCurrent,
    refetch: query.refetch,
  }
}
