import { Fragment, useEffect, useRef } from 'react'
import { getUncheckedItems } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useHealthStore } from '../clusters/healthStore.ts'
import { targetHref } from './incidentDisplay.ts'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { groupUnchecked } from './groupUnchecked.ts'

/** Lists what monitoring could not check, grouped by check and cause. */
export function UncheckedList({ cluster }: { readonly cluster: string }) {
  const asked = useAnswer('unchecked', getUncheckedItems)
  const state = useHealthStore(({ all }) => all[cluster]?.state)
  const loadedFor = useRef(state)
  useEffect(() => {
    if (loadedFor.current !== state) {
      loadedFor.current = state
      asked.reload()
    }
  }, [state, asked.reload])
  return (
    <section className="panel detail-facts" aria-labelledby="incidents-unchecked">
      <h2 id="incidents-unchecked">Not checked</h2>
      {state?.firstChecksFinished === false && <p className="dim">The first checks have not finished yet.</p>}
      <QueryBoundary subject="unchecked items" query={asked} lines={2}>
        {({ items }) => {
          const groups = groupUnchecked(items.filter((item) => item.cluster === cluster))
          if (groups.length === 0) {
            return state?.firstChecksFinished && <p className="dim">No failed or skipped checks</p>
          }
          return (
            <ul>
              {groups.map(({ key, targets, check, reason, commands, since, isError }) => (
                <li key={key} className="matter">
                  <p className="matter-line">
                    <StatusIcon {...statusAppearance(isError ? 'warning' : 'info')} label={isError ? 'failed' : 'skipped'} />
                    <b>{check}</b>
                    <span className="matter-about">since {formatTimestamp(since)}</span>
                  </p>
                  <p>
                    {targets.map((target, index) => (
                      <Fragment key={target}>
                        {index > 0 && ', '}
                        <a href={targetHref(cluster, target)}>{target.replace('/', ' ')}</a>
                      </Fragment>
                    ))}
                  </p>
                  <p className="matter-about">{reason}</p>
                  <CommandSnippet lines={commands} />
                </li>
              ))}
            </ul>
          )
        }}
      </QueryBoundary>
    </section>
  )
}
