import type {
  ChannelTestResult,
  DeliveryView,
  NotificationSettings,
  NotificationsView,
} from '../../contract/rest.gen.ts'
import { request } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** A mail or chat service can take a long time to reject a message. */
const TEST_TIMEOUT_MS = 45_000

export interface ChannelDraft {
  readonly kind: string
  readonly name: string
  readonly values: Readonly<Record<string, string>>
  readonly forget?: readonly string[]
}

export const getNotifications = (): Promise<NotificationsView> => request('/api/notifications')

export const getDeliveries = (): Promise<readonly DeliveryView[]> => request('/api/notifications/deliveries')

/** Creates a channel if `id` is null, otherwise updates it. */
export const saveChannel = (id: number | null, channel: ChannelDraft): Promise<NotificationsView> =>
  id === null
    ? request('/api/notifications/channels', { method: 'POST', body: channel })
    : request(buildPath('api', 'notifications', 'channels', String(id)), { method: 'PUT', body: channel })

export const deleteChannel = (id: number): Promise<NotificationsView> =>
  request(buildPath('api', 'notifications', 'channels', String(id)), { method: 'DELETE' })

export const testChannel = (id: number): Promise<ChannelTestResult> =>
  request(buildPath('api', 'notifications', 'channels', String(id), 'test'), {
    method: 'POST',
    timeoutMs: TEST_TIMEOUT_MS,
  })

export const updateNotificationSettings = (settings: NotificationSettings): Promise<NotificationsView> =>
  request('/api/notifications/settings', { method: 'PUT', body: settings })

export const updateHeartbeat = (address: string | null): Promise<NotificationsView> =>
  request('/api/notifications/heartbeat', { method: 'PUT', body: { address } })
