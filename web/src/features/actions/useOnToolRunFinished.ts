import { useEffect, useRef } from 'react'
import { type ToolRun, isRunFinished, useToolRunStore } from './store.ts'

/** Calls back whenever something that a person asked for here has ended, or only what counts. */
export function useOnToolRunFinished(then: () => void, counts: (act: ToolRun) => boolean = () => true): void {
  const ended = useToolRunStore(({ runs: all }) => [...all.values()].filter((each) => isRunFinished(each) && counts(each)).length)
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
