import type { WeeklyReport, WeeklyReportRecipients } from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'

export const getWeeklyReport = (): Promise<WeeklyReport> => request('/api/findings/report')

export const sendWeeklyReport = (): Promise<WeeklyReportRecipients> =>
  request('/api/findings/report/send', { method: 'POST' })
