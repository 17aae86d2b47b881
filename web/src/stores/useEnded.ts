import { useEffect, useRef } from 'react'
import { type Act, isOver, useActs } from './acts.ts'

/** Calls back whenever something that a person asked for here has ended, or only what counts. */
export function useEnded(then: () => void, counts: (act: Act) => boolean = () => true): void {
  const ended = useActs(({ all }) => [...all.values()].filter((each) => isOver(each) && counts(each)).length)
  const before = useRef(ended)
  const latest = useRef(then)
  latest.current = then
  useEffect(() => {
    if (before.current === ended) {
      return
    }
    before.current = ended
    latest.current()
  }, [ended])
}
