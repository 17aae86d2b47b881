import { useEffect, useRef, useState } from 'react'

export interface LongPress {
  readonly isPressed: boolean
  readonly onPressStart: () => void
  readonly onPressEnd: () => void
}

/** Calls `done` once the press has lasted that many milliseconds; letting go before calls nothing. */
export function useLongPress(milliseconds: number, done: () => void): LongPress {
  const [holding, setHolding] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout> | null>(null)
  const latest = useRef(done)
  latest.current = done
  const up = () => {
    if (timer.current !== null) {
      clearTimeout(timer.current)
    }
    timer.current = null
    setHolding(false)
  }
  useEffect(
    () => () => {
      if (timer.current !== null) {
        clearTimeout(timer.current)
      }
    },
    [],
  )
  const down = () => {
    if (timer.current !== null) {
      return
    }
    setHolding(true)
    timer.current = setTimeout(() => {
      up()
      latest.current()
    }, milliseconds)
  }
  return { isPressed: holding, onPressStart: down, onPressEnd: up }
}
