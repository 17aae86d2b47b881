import { Notice } from '../../components/status/Notice.tsx'
import type { GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'
import type { AddToJobTarget } from './jobs/AddToJobDialog.tsx'

/** The most guests that `add_to_backup_job` and `bulk_guests` accept. */
const MAX_GUESTS = 100

interface Props {
  readonly items: readonly GuestBackupCoverage[]
  readonly showCluster: boolean
  readonly onAddToJob: (target: AddToJobTarget) => void
}

const groupByCluster = (items: readonly GuestBackupCoverage[]): AddToJobTarget[] =>
  [...new Set(items.map(({ cluster }) => cluster))].map((cluster) => ({
    cluster,
    guests: items.filter((item) => item.cluster === cluster).slice(0, MAX_GUESTS),
  }))

function BackUpGuestsButton({
  target,
  suffix,
}: {
  readonly target: AddToJobTarget
  readonly suffix: string
}) {
  const { cluster, guests } = target
  const request = {
    title: `Back up ${formatCount(guests.length, 'guest')}`,
    tool: 'bulk_guests',
    args: {
      action: 'backup',
      selector: { names: guests.map(({ vmid }) => vmid) },
      stop_at_failure: false,
      cluster,
    },
    confirmLabel: 'Back up now',
  }
  return (
    <ActionButton cluster={cluster} request={request}>
      Back up {guests.length === 1 ? guests[0]?.name : `these ${guests.length}`}
      {suffix} now…
    </ActionButton>
  )
}

/** Counts the guests without a backup, and offers to back them up and to add those without a job to one. */
export function MissingBackupsNotice({ items, showCluster, onAddToJob }: Props) {
  const isOperator = useHasRole('operator')
  const clusters = useClusterStore((store) => store.clusters)
  const missing = items.filter(({ protection }) => protection === 'none')
  if (missing.length === 0) {
    return null
  }
  const withoutJob = missing.filter(({ causes }) => causes.some(({ kind }) => kind === 'noJob'))
  const getSuffix = ({ cluster }: AddToJobTarget) =>
    showCluster ? ` of ${clusters[cluster]?.header.name ?? cluster}` : ''
  return (
    <Notice title={`${formatCount(missing.length, 'guest has', 'guests have')} no backup`} tone="bad" banner>
      {isOperator && (
        <div className="inline backup-fixes">
          {groupByCluster(missing).map((target) => (
            <BackUpGuestsButton key={target.cluster} target={target} suffix={getSuffix(target)} />
          ))}
          {groupByCluster(withoutJob).map((target) => (
            <button key={target.cluster} type="button" className="btn" onClick={() => onAddToJob(target)}>
              Add {formatCount(target.guests.length, 'guest')}
              {getSuffix(target)} to a job…
            </button>
          ))}
        </div>
      )}
    </Notice>
  )
}
