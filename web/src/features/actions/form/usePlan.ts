import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { randomId } from '../../../lib/randomId.ts'
import { planToolCall, type ToolCallRequest } from '../api.ts'
import { useOnToolRunFinished } from '../runs/useOnToolRunFinished.ts'

/**
 * Requests the gate's plan for a call, shortly after each edit and after each action of this browser.
 * `isCurrent` is true only while `preview` or `error` belongs to exactly this call.
 */
export function usePlan(call: ToolCallRequest | null) {
  const json = call && JSON.stringify({ tool: call.tool, args: call.args })
  const settledJson = useDebouncedValue(json)
  // The arguments can hold a password, so a random id stands for them in the query key.
  const planId = useMemo(() => settledJson && randomId(), [settledJson])
  // An action that ends meanwhile may have changed the target, and the gate refuses a plan from before that.
  const [finishedRuns, setFinishedRuns] = useState(0)
  useOnToolRunFinished(() => setFinishedRuns((count) => count + 1))
  const query = useQuery({
    queryKey: ['plan', planId, finishedRuns],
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
