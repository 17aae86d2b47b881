import { useEffect, useRef } from 'react'
import { uncheckedItems } from '../../api/monitoring.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { moment } from '../../lib/format.ts'
import { useHealthStore } from '../../stores/health.ts'
import { hrefOf } from '../../stores/monitoring.ts'
import { Mark } from '../../ui/Mark.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'

/** Lists what monitoring could not check, errors first. */
export function Unchecked({ cluster }: { readonly cluster: string }) {
  const asked = useAnswer('unchecked', uncheckedItems)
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
      <Told what="unchecked items" asked={asked} lines={2}>
        {({ items }) => {
          const rows = items
            .filter((item) => item.cluster === cluster)
            .sort((a, b) => Number(b.isError) - Number(a.isError))
          if (rows.length === 0) {
            return state?.firstChecksFinished && <p className="dim">No failed or skipped checks</p>
          }
          return (
            <ul>
              {rows.map(({ target, check, reason, since, isError }) => (
                <li key={`${target} ${check}`} className="matter">
                  <p className="matter-line">
                    <Mark {...look(isError ? 'warning' : 'info')} label={isError ? 'failed' : 'skipped'} />
                    <a href={hrefOf(cluster, target)}>
                      {target.replace('/', ' ')}: {check}
                    </a>
                    <span className="matter-about">since {moment(since)}</span>
                  </p>
                  <p className="matter-about">{reason}</p>
                </li>
              ))}
            </ul>
          )
        }}
      </Told>
    </section>
  )
}
