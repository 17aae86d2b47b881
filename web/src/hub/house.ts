import { useEffect, useRef } from 'react'
import { home } from '../api/home.ts'
import type { HomeView } from '../contract/rest.gen.ts'
import { useClock } from '../stores/clock.ts'
import { useEnded } from '../stores/useEnded.ts'
import { useHappened } from '../stores/useHappened.ts'
import { type Asked, useAnswer } from './useAnswer.ts'

/** How warm it is changes without anybody telling of it. */
const AGAIN = 10_000

/** The house as it changes, for as long as somebody looks. */
export function useHouse(): Asked<HomeView> {
  const asked = useAnswer('house', home)
  const { reload } = asked
  useHappened(null, ['home.'], reload)
  useEnded(reload, ({ tool }) => /_door$|thermostat|home_service/.test(tool))
  const turn = useClock(({ now }) => Math.floor(now / AGAIN))
  const seen = useRef(turn)
  useEffect(() => {
    if (seen.current === turn || document.hidden) {
      return
    }
    seen.current = turn
    reload()
  }, [turn, reload])
  return asked
}
