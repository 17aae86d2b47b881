import { useEffect } from 'react'

/** Calls `callback` every `intervalMs` while `enabled` is true. */
export function useInterval(callback: () => void, intervalMs: number, enabled: boolean): void {
  useEffect(() => {
    if (!enabled) {
      return
    }
    const timer = setInterval(callback, intervalMs)
    return () => clearInterval(timer)
  }, [callback, intervalMs, enabled])
}
