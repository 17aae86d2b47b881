import { useEffect, useRef } from 'react'
import { getHome } from './api.ts'
import type { HomeView } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { type Asked, useAnswer } from '../../hooks/useAnswer.ts'

/** How warm it is changes without anybody telling of it. */
const AGAIN = 10_000

/** The house as it changes, for as long as somebody looks. */
export function useHome(): Asked<HomeView> {
  const asked = useAnswer('house', getHome)
  const { reload } = asked
  useOnEvent(null, ['home.'], reload)
  useOnToolRunFinished(reload, ({ tool }) => /_door$|thermostat|home_service/.test(tool))
  const turn = useClockStore(({ now }) => Math.floor(now / AGAIN))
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
