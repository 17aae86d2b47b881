import { useEffect, useRef, useState } from 'react'

export interface LongPress {
  readonly isPressed: boolean
  readonly onPressStart: () => void
  readonly onPressEnd: () => void
}

/** Calls `onComplete` once a press has lasted `durationMs`. Releasing earlier cancels it. */
export function useLongPress(durationMs: number, onComplete: () => void): LongPress {
  const [isPressed, setIsPressed] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout> | null>(null)
  const latestOnComplete = useRef(onComplete)
  latestOnComplete.current = onComplete
  const onPressEnd = () => {
    if (timer.current !== null) {
      clearTimeout(timer.current)
    }
    timer.current = null
    setIsPressed(false)
  }
  useEffect(
    () => () => {
      if (timer.current !== null) {
        clearTimeout(timer.current)
      }
    },
    [],
  )
  const onPressStart = () => {
    if (timer.current !== null) {
      return
    }
    setIsPressed(true)
    timer.current = setTimeout(() => {
      onPressEnd()
      latestOnComplete.current()
    }, durationMs)
  }
  return { isPressed, onPressStart, onPressEnd }
}
