import { type NodeUpdates, getNodeUpdates } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatCount } from '../../lib/format.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
  readonly id: string
  readonly title: string
}

export function PackageUpdates({ cluster, node, id, title }: Props) {
  const asked = useAnswer(`updates ${cluster} ${node}`, () => getNodeUpdates(cluster, node))
  useOnToolRunFinished(asked.reload)
  const pending = (asked.value?.total ?? 0) > 0
  return (
    <>
      <div className="detail-title">
        <h2 id={id}>{title}</h2>
        <ActionButtons
          label={`What can be done to the packages of ${node}`}
          actions={getNodeUpdateActions(cluster, node, pending)}
        />
      </div>
      <QueryBoundary subject={`updates of ${node}`} query={asked} lines={2}>
        {(updates) => <Pending updates={updates} />}
      </QueryBoundary>
    </>
  )
}

/** How many, in a word and a shape: fixes for security are what one looks for. */
export const UpdateCount = ({ total, security }: { readonly total: number; readonly security: number }) => (
  <>
    <StatusIcon
      shape={total === 0 ? 'disc' : security > 0 ? 'triangle' : 'ring'}
      tone={total === 0 ? 'good' : security > 0 ? 'warn' : 'info'}
    />
    {total === 0 ? 'up to date' : formatCount(total, 'package')}
    {security > 0 && <b className="updates-security">{security} for security</b>}
  </>
)

const Pending = ({ updates: { total, likelySecurity, packages, notShown } }: { updates: NodeUpdates }) => (
  <>
    <p className="updates-amount">
      <UpdateCount total={total} security={likelySecurity} />
    </p>
    {total > 0 && (
      <details>
        <summary>Which</summary>
        <ul className="updates-packages">
          {packages.map(({ package: name, installed, available, likelySecurity: secures }) => (
            <li key={name}>
              <span>
                {name}
                {secures && <span className="tag">security</span>}
              </span>
              <span className="dim">
                {installed ?? 'new'} → {available ?? 'unknown'}
              </span>
            </li>
          ))}
        </ul>
        {notShown > 0 && <p className="dim">{formatCount(notShown, 'more')}.</p>}
      </details>
    )}
  </>
)
