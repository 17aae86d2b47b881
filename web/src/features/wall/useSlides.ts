import { type UseQueryResult, useQueries } from '@tanstack/react-query'
import { useEffect, useMemo } from 'react'
import type { ProblemPage } from '../../contract/rest.gen.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { selectHealth, useHealthStore } from '../clusters/healthStore.ts'
import type { ClusterStatus } from '../clusters/useClusterStatuses.ts'
import { loadEvents } from '../events/live.ts'
import { feedKey, useEventStore } from '../events/store.ts'
import { openProblemsQuery } from '../problems/useProblems.ts'
import { buildSlides, type Slide } from './slides.ts'

const getPages = (results: readonly UseQueryResult<ProblemPage>[]) => results.map(({ data }) => data)

/** The slides of all clusters, in order. */
export function useSlides(clusters: readonly ClusterStatus[]): readonly Slide[] {
  const feeds = useEventStore((store) => store.feeds)
  const health = useHealthStore()
  const problems = useQueries({
    queries: clusters.map(({ key }) => openProblemsQuery(key)),
    combine: getPages,
  })
  const connection = useConnectionStore((store) => store.status)
  const minute = useClockStore(({ now }) => now - (now % 60_000))
  const keys = clusters.map(({ key }) => key).join('\n')
  // biome-ignore lint/correctness/useExhaustiveDependencies: a failed load is retried every minute and after a reconnect
  useEffect(() => {
    for (const key of keys.split('\n').filter(Boolean)) {
      const status = useEventStore.getState().feeds[feedKey(key, 'error')]?.status
      if (status === undefined || status === 'failed') {
        void loadEvents(key, 'error', false)
      }
    }
  }, [keys, connection, minute])
  return useMemo(
    () =>
      clusters.flatMap(({ key, state, live }, index) => {
        if (!state) {
          return []
        }
        const feed = feeds[feedKey(key, 'error')]
        const events = feed?.items ?? []
        const failed = feed?.status === 'failed' && events.length === 0
        return buildSlides(
          state,
          live,
          failed ? null : events,
          minute,
          selectHealth(health, key),
          problems[index],
        )
      }),
    [clusters, feeds, health, problems, minute],
  )
}
