/**
 * Registers the service worker if the browser supports it. Calls `onUpdate` when a new build takes over and
 * `onNavigate` when the user clicks a notification.
 */
export function registerServiceWorker(onUpdate: () => void, onNavigate: (href: string) => void): void {
  const container: ServiceWorkerContainer | undefined = navigator.serviceWorker
  if (!container) {
    return
  }
  // The first installation also fires this event, but is not an update.
  let isFirstInstall = container.controller === null
  container.addEventListener('controllerchange', () => {
    if (!isFirstInstall) {
      onUpdate()
    }
    isFirstInstall = false
  })
  container.addEventListener('message', ({ data }: MessageEvent<{ readonly go?: unknown } | null>) => {
    if (typeof data?.go === 'string' && data.go.startsWith('/')) {
      onNavigate(data.go)
    }
  })
  // Registration fails outside a secure context. The app works without the worker.
  container.register('/sw.js').catch(() => {})
}
