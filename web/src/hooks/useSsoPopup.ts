import { useEffect, useRef, useState } from 'react'
import { type SsoFlow, signInWithPopup } from '../lib/auth/sso.ts'

/** Runs a sign-in at the provider in a popup. Starting again, or unmounting, abandons the previous attempt. */
export function useSsoPopup<T>(flow: SsoFlow<T>, onResult: (result: T) => void) {
  const attempt = useRef<AbortController | null>(null)
  const [waiting, setWaiting] = useState(false)
  const [error, setError] = useState<unknown>(null)
  useEffect(() => () => attempt.current?.abort(), [])

  async function start(): Promise<void> {
    attempt.current?.abort()
    attempt.current = new AbortController()
    const { signal } = attempt.current
    setWaiting(true)
    setError(null)
    try {
      const result = await signInWithPopup(flow, signal)
      if (!signal.aborted) {
        onResult(result)
      }
    } catch (cause) {
      if (!signal.aborted) {
        setError(cause)
      }
    }
    if (!signal.aborted) {
      setWaiting(false)
    }
  }

  return { start, waiting, error }
}
