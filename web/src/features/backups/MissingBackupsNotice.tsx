import { Notice } from '../../components/Notice.tsx'
import type { GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import type { AddToJobTarget } from './jobs/AddToJobDialog.tsx'

/** The most guests that `add_to_backup_job` accepts. */
const MAX_GUESTS = 100

interface Props {
  readonly items: readonly GuestBackupCoverage[]
  readonly showCluster: boolean
  readonly onAddToJob: (target: AddToJobTarget) => void
}

/** Counts the guests without a backup, and offers to add those without a job to one. */
export function MissingBackupsNotice({ items, showCluster, onAddToJob }: Props) {
  const isOperator = useHasRole('operator')
  const missing = items.filter(({ state }) => state === 'none')
  if (missing.length === 0) {
    return null
  }
  const withoutJob = missing.filter(({ causes }) => causes.some(({ kind }) => kind === 'noJob'))
  const targets = [...new Set(withoutJob.map(({ cluster }) => cluster))].map((cluster) => ({
    cluster,
    guests: withoutJob.filter((item) => item.cluster === cluster).slice(0, MAX_GUESTS),
  }))
  return (
    <Notice title={`${formatCount(missing.length, 'guest has', 'guests have')} no backup`} tone="bad" banner>
      {targets.length === 0 && <p>Wait for the next scheduled run, or run the job now on the Jobs tab.</p>}
      {isOperator && (
        <div className="inline backup-fixes">
          {targets.map((target) => (
            <button key={target.cluster} type="button" className="btn" onClick={() => onAddToJob(target)}>
              Add {formatCount(target.guests.length, 'guest')}
              {showCluster && ` of ${target.cluster}`} to a job…
            </button>
          ))}
        </div>
      )}
    </Notice>
  )
}
