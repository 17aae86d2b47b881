import { useQuery } from '@tanstack/react-query'
import type { ScheduleList, ScheduleRunList } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'

const REFRESH_MS = 10_000

export const useSchedules = (cluster: string) =>
  useQuery({
    queryKey: ['schedules', cluster],
    queryFn: (): Promise<ScheduleList> => api.get('/api/schedules', { query: { cluster: cluster || null } }),
    refetchInterval: REFRESH_MS,
  })

export const useScheduleRuns = (cluster: string) =>
  useQuery({
    queryKey: ['scheduleRuns', cluster],
    queryFn: (): Promise<ScheduleRunList> =>
      api.get('/api/schedules/runs', { query: { cluster: cluster || null } }),
    refetchInterval: REFRESH_MS,
  })

export const setSchedulePaused = (id: string, paused: boolean): Promise<void> =>
  api.patch('/api/schedules/{id}', { path: { id }, body: { paused } })

export const deleteSchedule = (id: string): Promise<void> =>
  api.delete('/api/schedules/{id}', { path: { id } })
