import type {
  ChannelTestResult,
  DeliveryView,
  NotificationSettings,
  NotificationsView,
} from '../contract/rest.gen.ts'
import { path } from '../lib/match.ts'
import { request } from './request.ts'

/** Another server may think for a while before it refuses. */
const PATIENCE = 45_000

export interface ChannelDraft {
  readonly kind: string
  readonly name: string
  readonly values: Readonly<Record<string, string>>
  readonly forget?: readonly string[]
}

export const notifications = (): Promise<NotificationsView> => request('/api/notifications')

export const deliveries = (): Promise<readonly DeliveryView[]> => request('/api/notifications/deliveries')

/** Adds the channel, or changes the one of that id. */
export const saveChannel = (id: number | null, channel: ChannelDraft): Promise<NotificationsView> =>
  id === null
    ? request('/api/notifications/channels', { method: 'POST', body: channel })
    : request(path('api', 'notifications', 'channels', String(id)), { method: 'PUT', body: channel })

export const removeChannel = (id: number): Promise<NotificationsView> =>
  request(path('api', 'notifications', 'channels', String(id)), { method: 'DELETE' })

export const tryChannel = (id: number): Promise<ChannelTestResult> =>
  request(path('api', 'notifications', 'channels', String(id), 'test'), {
    method: 'POST',
    patience: PATIENCE,
  })

export const setNotifications = (settings: NotificationSettings): Promise<NotificationsView> =>
  request('/api/notifications/settings', { method: 'PUT', body: settings })

export const setHeartbeat = (address: string | null): Promise<NotificationsView> =>
  request('/api/notifications/heartbeat', { method: 'PUT', body: { address } })
