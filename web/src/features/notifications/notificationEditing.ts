import type { NotificationSettings, NotificationsView } from '../../contract/rest.gen.ts'
import { refetchQuery, setQueryData } from '../../lib/api/queryClient.ts'
import { notificationsQuery, updateNotificationSettings } from './api.ts'

/** The options of `useSettingsForm` that the forms for rules, the schedule and the heartbeat share. */
export const NOTIFICATION_EDITING = {
  reload: () => refetchQuery(notificationsQuery),
  labels: {
    routes: 'Routing rules',
    atLeast: 'Severity',
    firstOnly: 'Use only the first working channel',
    quietTo: 'Quiet until',
    criticalPasses: 'Send critical alerts during quiet hours',
    digestAt: 'Daily digest time',
    address: 'Jarvis URL',
    groupSeconds: 'Grouping delay',
    reminderHours: 'Reminder interval',
    heartbeatMinutes: 'Heartbeat interval',
  },
}

export const saveNotificationSettings = async (
  { settings, settingsVersion }: NotificationsView,
  change: Partial<NotificationSettings>,
) =>
  setQueryData(
    notificationsQuery,
    await updateNotificationSettings({ ...settings, ...change }, settingsVersion),
  )
