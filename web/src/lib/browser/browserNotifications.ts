import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import { navigate } from '../routing/navigation.ts'

interface NotificationState {
  /** The user enabled notifications for the time that the page is hidden. The name is stored in browsers. */
  readonly wanted: boolean
  /** The browser denied the permission. */
  readonly denied: boolean
}

export const useBrowserNotificationStore = create<NotificationState>()(
  persist((): NotificationState => ({ wanted: false, denied: false }), {
    name: 'jarvis-notify',
    version: 1,
    partialize: ({ wanted }) => ({ wanted, denied: false }),
  }),
)

/** Browsers offer notifications only in a secure context. */
export const canNotify = (): boolean => 'Notification' in globalThis && globalThis.isSecureContext

/** Requests the permission if necessary, so it must be called from a user gesture. */
export async function setBrowserNotificationsEnabled(wanted: boolean): Promise<void> {
  if (!wanted || !canNotify()) {
    useBrowserNotificationStore.setState({ wanted: false, denied: false })
    return
  }
  const permission =
    Notification.permission === 'default' ? await Notification.requestPermission() : Notification.permission
  useBrowserNotificationStore.setState({ wanted: permission === 'granted', denied: permission === 'denied' })
}

/** Prefers the service worker, because pages on Android cannot create notifications. */
async function show(title: string, options: NotificationOptions, href: string | null): Promise<void> {
  const registration = await navigator.serviceWorker?.getRegistration()
  if (registration?.active) {
    return registration.showNotification(title, { ...options, data: { href } })
  }
  const notification = new Notification(title, options)
  notification.onclick = () => {
    globalThis.focus()
    if (href !== null) {
      navigate(href)
    }
    notification.close()
  }
}

/** Shows a notification while the page is hidden. It replaces an earlier one with the same tag. */
export function showBrowserNotification(title: string, body: string, tag: string, href: string | null): void {
  if (
    !useBrowserNotificationStore.getState().wanted ||
    !canNotify() ||
    Notification.permission !== 'granted'
  ) {
    return
  }
  if (document.visibilityState === 'visible') {
    return
  }
  // If the browser refuses, the page still shows a notice.
  show(title, { body, tag, icon: '/icon-192.png' }, href).catch(() => {})
}
