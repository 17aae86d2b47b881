import { useQuery } from '@tanstack/react-query'
import type { JobRunbookDraft, JobView } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { api } from '../../lib/api/request.ts'
import { isRunFinished, useToolRunStore } from '../actions/store.ts'

const POLL_MS = 1_000

/** Polls a job until it ends or the server no longer knows it. Each action that ends can have undone it. */
export function useJob(id: string) {
  const finishedRuns = useToolRunStore(({ runs }) => [...runs.values()].filter(isRunFinished).length)
  return useQuery({
    queryKey: ['job', null, id, finishedRuns],
    placeholderData: (previous) => (previous?.report.id === id ? previous : undefined),
    queryFn: (): Promise<JobView> => api.get('/api/jobs/{id}', { path: { id } }),
    refetchInterval: ({ state }) =>
      state.data?.report.status === 'running' && describeError(state.error).status !== 404 ? POLL_MS : false,
  })
}

export const getRunbookDraft = (id: string): Promise<JobRunbookDraft> =>
  api.get('/api/jobs/{id}/runbook', { path: { id } })
