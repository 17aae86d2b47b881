import type {
  ChannelTestResult,
  DeliveryView,
  NotificationSettings,
  NotificationsView,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version } from '../../lib/api/versions.ts'
import { getTimeZone } from '../../lib/timeZone.ts'

/** A mail or chat service can take a long time to reject a message. */
const TEST_TIMEOUT_MS = 45_000

export interface ChannelDraft {
  readonly kind: string
  readonly name: string
  readonly values: Readonly<Record<string, string>>
  readonly forget?: readonly string[]
}

export const notificationsQuery = {
  queryKey: ['notifications'],
  queryFn: (): Promise<NotificationsView> => api.get('/api/notifications'),
}

export const getDeliveries = (): Promise<readonly DeliveryView[]> => api.get('/api/notifications/deliveries')

/** Creates a channel if `id` is null, otherwise updates it. */
export const saveChannel = (
  id: number | null,
  channel: ChannelDraft,
  version: Version,
): Promise<NotificationsView> =>
  id === null
    ? api.post('/api/notifications/channels', { body: { ...channel, timeZone: getTimeZone() } })
    : api.put('/api/notifications/channels/{id}', { path: { id }, body: channel, version })

export const deleteChannel = (id: number, version: Version): Promise<NotificationsView> =>
  api.delete('/api/notifications/channels/{id}', { path: { id }, version })

export const testChannel = (id: number): Promise<ChannelTestResult> =>
  api.post('/api/notifications/channels/{id}/test', { path: { id }, timeoutMs: TEST_TIMEOUT_MS })

export const updateNotificationSettings = (
  settings: NotificationSettings,
  version: Version,
): Promise<NotificationsView> => api.put('/api/notifications/settings', { body: settings, version })

export const updateHeartbeat = (address: string | null): Promise<NotificationsView> =>
  api.put('/api/notifications/heartbeat', { body: { address } })
