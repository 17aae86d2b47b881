import { startTransition, useEffect, useState } from 'react'
import { afterPaint } from '../lib/afterPaint.ts'

const waiting: (() => void)[] = []
/** What has been built once is there at once when it comes again. */
const built = new Set<string>()

function next(): void {
  afterPaint(() => {
    waiting[0]?.()
    waiting.shift()
    if (waiting.length > 0) {
      next()
    }
  })
}

/**
 * Whether it is this panel's turn to be built. A large cluster brings much to every panel in one moment: built one at a
 * time, each painted before the next, they let the page answer meanwhile.
 */
export function useStaggeredMount(panel: string, ready: boolean): boolean {
  const [come, setCome] = useState(() => built.has(panel))
  useEffect(() => {
    if (come || !ready) {
      return
    }
    const build = () => {
      built.add(panel)
      startTransition(() => setCome(true))
    }
    waiting.push(build)
    if (waiting.length === 1) {
      next()
    }
    return () => {
      const at = waiting.indexOf(build)
      // The first one's place is what keeps the others coming.
      if (at > 0) {
        waiting.splice(at, 1)
      }
    }
  }, [come, ready, panel])
  return come
}
