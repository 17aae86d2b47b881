import { useCallback, useEffect, useMemo, useState } from 'react'
import { browserHistory } from '../lib/routing/navigation.ts'
import { type QueryParams, useQueryParams } from './useQueryParams.ts'

const WRITE_DELAY_MS = 250

/**
 * Like `useQueryParams`, but changes apply at once and reach the URL after a pause. Each URL change makes the browser
 * update its history and reload the icon, which would delay the result of a keystroke.
 */
export function useBufferedQueryParams(): readonly [QueryParams, (changes: QueryParams) => void] {
  const [saved, save] = useQueryParams()
  const [pending, setPending] = useState<QueryParams | null>(null)

  useEffect(() => {
    if (pending === null) {
      return
    }
    const listeners = new AbortController()
    const cancel = () => {
      clearTimeout(timer)
      listeners.abort()
      unsubscribe()
    }
    const write = async () => {
      cancel()
      await save(pending)
      setPending((current) => (current === pending ? null : current))
    }
    const timer = setTimeout(write, WRITE_DELAY_MS)
    // The changes belong to the history entry in which they were made.
    const unsubscribe = browserHistory.subscribe(({ action }) => {
      if (action.type !== 'REPLACE') {
        setPending(null)
      }
    })
    // These events can open a link, and Back must then return to the current parameters.
    const options = { capture: true, signal: listeners.signal }
    document.addEventListener('pointerdown', write, options)
    document.addEventListener('keydown', ({ key }) => key === 'Enter' && write(), options)
    return cancel
  }, [pending, save])

  const params = useMemo(
    () => Object.fromEntries(Object.entries({ ...saved, ...pending }).filter(([, value]) => value)),
    [saved, pending],
  )
  const update = useCallback(
    (changes: QueryParams) => setPending((current) => ({ ...current, ...changes })),
    [],
  )
  return [params, update]
}
