import { useQuery } from '@tanstack/react-query'
import { describeError } from '../../../lib/api/errors.ts'
import { getRun } from '../api.ts'

const POLL_MS = 1_000

/** Polls a run until it ends or the server no longer knows it. */
export function useRunStatus(auditId: string) {
  return useQuery({
    queryKey: ['run', auditId],
    queryFn: () => getRun(auditId),
    refetchInterval: ({ state }) =>
      state.data?.outcome === 'running' && describeError(state.error).status !== 404 ? POLL_MS : false,
  })
}
