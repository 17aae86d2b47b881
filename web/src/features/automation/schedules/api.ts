import { useQuery } from '@tanstack/react-query'
import type { ScheduleList, ScheduleRunList } from '../../../contract/rest.gen.ts'
import { request, requestVoid } from '../../../lib/request.ts'
import { buildPath } from '../../../lib/urlPath.ts'

const REFRESH_MS = 10_000

const toQuery = (cluster: string) => (cluster === '' ? {} : { query: { cluster } })

export const useSchedules = (cluster: string) =>
  useQuery({
    queryKey: ['schedules', cluster],
    queryFn: (): Promise<ScheduleList> => request('/api/schedules', toQuery(cluster)),
    refetchInterval: REFRESH_MS,
  })

export const useScheduleRuns = (cluster: string) =>
  useQuery({
    queryKey: ['scheduleRuns', cluster],
    queryFn: (): Promise<ScheduleRunList> => request('/api/schedules/runs', toQuery(cluster)),
    refetchInterval: REFRESH_MS,
  })

export const setSchedulePaused = (id: string, paused: boolean): Promise<void> =>
  requestVoid(buildPath('api', 'schedules', id), { method: 'PATCH', body: { paused } })

export const deleteSchedule = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'schedules', id), { method: 'DELETE' })
