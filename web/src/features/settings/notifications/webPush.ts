const base64url = (bytes: ArrayBuffer | null): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')

/** Browsers offer it only to pages that came safely. */
export const isPushSupported = (): boolean => 'PushManager' in globalThis && 'serviceWorker' in navigator

/** Lets the server of that key write to this browser; asks the person's leave, so it has to come from a press. */
export async function subscribeToPush(key: string): Promise<Record<string, string>> {
  if (!isPushSupported()) {
    throw new Error('This browser takes messages only from a page that came over HTTPS.')
  }
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new Error('The browser does not allow notifications of this page; its site settings change that.')
  }
  const worker = await navigator.serviceWorker.ready
  // One made for another key would be refused.
  await (await worker.pushManager.getSubscription())?.unsubscribe()
  const made = await worker.pushManager
    .subscribe({ userVisibleOnly: true, applicationServerKey: key })
    .catch((problem: unknown) => {
      const why = problem instanceof Error ? problem.message : String(problem)
      throw new Error(
        `The browser did not register it with its push service, without which nothing reaches it: ${why}`,
      )
    })
  return {
    endpoint: made.endpoint,
    p256dh: base64url(made.getKey('p256dh')),
    auth: base64url(made.getKey('auth')),
  }
}
