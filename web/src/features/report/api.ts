import type { WeeklyReport, WeeklyReportRecipients } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { getTimeZone } from '../../lib/timeZone.ts'

export const getWeeklyReport = (): Promise<WeeklyReport> =>
  api.get('/api/findings/report', { query: { timeZone: getTimeZone() } })

export const sendWeeklyReport = (): Promise<WeeklyReportRecipients> => api.post('/api/findings/report/send')
