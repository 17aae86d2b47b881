import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Fragment, useEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../components/status/statusAppearance.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { targetHref } from '../../../lib/routing/paths.ts'
import { useHealthStore } from '../../clusters/healthStore.ts'
import { formatTarget, useClusterStore } from '../../clusters/store.ts'
import { getUncheckedItems } from '../api.ts'
import { useClusterLabel } from '../useClusterLabel.ts'
import { groupUnchecked, type UncheckedGroup } from './groupUnchecked.ts'

const INITIAL_TARGETS = 10

/** Lists what monitoring could not check, grouped by check and cause. */
export function UncheckedList({ cluster }: { readonly cluster: string }) {
  const unchecked = useQuery({ queryKey: ['unchecked'], queryFn: getUncheckedItems, staleTime: 0 })
  const states = useHealthStore(
    useShallow(({ all }) =>
      Object.entries(all).flatMap(([key, health]) =>
        cluster === '' || key === cluster ? [health.state] : [],
      ),
    ),
  )
  const loadedFor = useRef(states)
  const { refetch } = unchecked
  useEffect(() => {
    if (loadedFor.current !== states) {
      loadedFor.current = states
      void refetch()
    }
  }, [states, refetch])
  const isStarting = states.some((state) => !state.firstChecksFinished)
  return (
    <>
      {isStarting && <p className="dim">The first checks have not finished yet.</p>}
      <QueryBoundary subject="unchecked items" query={unchecked} lines={2}>
        {({ items }) => {
          const groups = groupUnchecked(items.filter((item) => cluster === '' || item.cluster === cluster))
          if (groups.length === 0) {
            return states.length > 0 && !isStarting && <p className="dim">Everything was checked</p>
          }
          return (
            <ul>
              {groups.map((group) => (
                <GroupRow key={group.key} scope={cluster} group={group} />
              ))}
            </ul>
          )
        }}
      </QueryBoundary>
    </>
  )
}

function GroupRow({ scope, group }: { readonly scope: string; readonly group: UncheckedGroup }) {
  const { cluster, targets, check, reason, commands, since, isError } = group
  const clusterLabel = useClusterLabel(scope, cluster)
  const clusterState = useClusterStore(({ clusters }) => clusters[cluster])
  const [showAll, setShowAll] = useState(false)
  const shown = showAll ? targets : targets.slice(0, INITIAL_TARGETS)
  return (
    <li className="problem">
      <div className="problem-text">
        <p className="problem-title">
          <StatusIcon
            {...statusAppearance(isError ? 'warning' : 'info')}
            label={isError ? 'failed' : 'skipped'}
          />
          <b className="unchecked-name">{check}</b>
        </p>
        <p className="problem-meta">
          {clusterLabel && `${clusterLabel} · `}Since {formatTimestamp(since)} ·{' '}
          {shown.map((target, index) => (
            <Fragment key={target}>
              {index > 0 && ', '}
              <Link className="link" to={targetHref(cluster, target)}>
                {formatTarget(clusterState, target)}
              </Link>
            </Fragment>
          ))}{' '}
          {shown.length < targets.length && (
            <button type="button" className="btn btn-small" onClick={() => setShowAll(true)}>
              Show {targets.length - shown.length} more
            </button>
          )}
        </p>
        <p>{reason}</p>
        <CommandSnippet commands={commands} />
      </div>
    </li>
  )
}
