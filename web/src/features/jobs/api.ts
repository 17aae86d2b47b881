import { useQuery } from '@tanstack/react-query'
import type { JobRunbookDraft, JobView } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { api } from '../../lib/api/request.ts'

const POLL_MS = 1_000

/** Polls a job until it ends or the server no longer knows it. */
export const useJob = (id: string) =>
  useQuery({
    queryKey: ['job', null, id],
    queryFn: (): Promise<JobView> => api.get('/api/jobs/{id}', { path: { id } }),
    refetchInterval: ({ state }) =>
      state.data?.report.status === 'running' && describeError(state.error).status !== 404 ? POLL_MS : false,
  })

export const getRunbookDraft = (id: string): Promise<JobRunbookDraft> =>
  api.get('/api/jobs/{id}/runbook', { path: { id } })
