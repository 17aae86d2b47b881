/** Keeps the display on while the page is visible, if the browser supports it. Returns a function that stops it. */
export function holdWakeLock(): () => void {
  let stopped = false
  let lock: WakeLockSentinel | null = null
  const acquire = async () => {
    if (stopped || document.visibilityState !== 'visible' || !('wakeLock' in navigator)) {
      return
    }
    try {
      lock = await navigator.wakeLock.request('screen')
      if (stopped) {
        await lock.release()
      }
    } catch {
      // The browser refuses on low battery and outside a secure context.
    }
  }
  void acquire()
  // The browser releases the lock whenever the page is hidden.
  const reacquire = () => void acquire()
  document.addEventListener('visibilitychange', reacquire)
  return () => {
    stopped = true
    document.removeEventListener('visibilitychange', reacquire)
    void lock?.release()
  }
}
