const base64url = (bytes: ArrayBuffer | null): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')

/** Browsers offer Web Push only in a secure context. */
const isPushSupported = (): boolean => 'PushManager' in globalThis && 'serviceWorker' in navigator

/** Subscribes this browser with the server's VAPID key. The permission prompt requires a user gesture. */
export async function subscribeToPush(key: string): Promise<Record<string, string>> {
  if (!isPushSupported()) {
    throw new Error(
      'Push notifications are unavailable. They require HTTPS and a browser that supports Web Push.',
    )
  }
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new Error('Notifications are blocked. Allow them in the browser’s site settings.')
  }
  const worker = await navigator.serviceWorker.ready
  // Subscribing fails while a subscription for another key exists.
  await (await worker.pushManager.getSubscription())?.unsubscribe()
  const subscription = await worker.pushManager
    .subscribe({ userVisibleOnly: true, applicationServerKey: key })
    .catch((error: unknown) => {
      const reason = error instanceof Error ? error.message : String(error)
      throw new Error(`The browser could not register with its push service: ${reason}`)
    })
  return {
    endpoint: subscription.endpoint,
    p256dh: base64url(subscription.getKey('p256dh')),
    auth: base64url(subscription.getKey('auth')),
  }
}
