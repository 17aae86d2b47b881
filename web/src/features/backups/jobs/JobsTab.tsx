import { Plus } from 'lucide-react'
import { useMemo, useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { DataTable } from '../../../components/table/DataTable.tsx'
import type { BackupJobView } from '../../../contract/rest.gen.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { useHasRole } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { UnavailableSources } from '../UnavailableSources.tsx'
import { JobForm } from './JobForm.tsx'
import { getJobColumns } from './jobColumns.tsx'
import { useBackupJobs } from './useBackupJobs.ts'

interface Editing {
  readonly cluster: string
  readonly job?: BackupJobView
  readonly guests?: readonly number[]
  readonly schedule?: string
}

/** The schedule form links to `?new=SCHEDULE&guest=VMID` to open the dialog with these values. */
function readDraftFromUrl(cluster: string): Editing | null {
  const query = new URLSearchParams(location.search)
  const schedule = query.get('new')
  const vmid = Number(query.get('guest'))
  return schedule === null || cluster === '' ? null : { cluster, schedule, guests: vmid > 0 ? [vmid] : [] }
}

const getRowId = ({ cluster, id }: BackupJobView) => `${cluster}/${id}`

export default function JobsTab({ cluster }: PageProps) {
  const jobs = useBackupJobs(cluster)
  const isOperator = useHasRole('operator')
  const clusters = useClusterStore((state) => state.clusters)
  const keys = cluster === '' ? Object.keys(clusters) : [cluster]
  const showCluster = keys.length > 1
  const [editing, setEditing] = useState(() => (isOperator ? readDraftFromUrl(cluster) : null))
  const columns = useMemo(
    () => getJobColumns(showCluster, isOperator ? (job) => setEditing({ cluster: job.cluster, job }) : null),
    [showCluster, isOperator],
  )
  const createButtons = keys.map((key) => (
    <button key={key} type="button" className="btn" onClick={() => setEditing({ cluster: key })}>
      <Plus size={14} /> Create job{showCluster && ` in ${clusters[key]?.header.name ?? key}`}…
    </button>
  ))
  const close = () => {
    setEditing(null)
    if (new URLSearchParams(location.search).has('new')) {
      navigate(location.pathname, true)
    }
  }
  return (
    <>
      <QueryBoundary query={jobs} subject="backup jobs">
        {({ items, unavailable }) => (
          <>
            <UnavailableSources title="Cannot read the backup jobs" sources={unavailable} />
            <DataTable
              label="Backup jobs"
              rows={items}
              columns={columns}
              getRowId={getRowId}
              empty={
                unavailable.length > 0 ? (
                  'Backup jobs unknown'
                ) : (
                  <EmptyState
                    title="No backup jobs"
                    action={isOperator && <div className="inline">{createButtons}</div>}
                  >
                    A job backs up guests on a schedule and deletes old backups.
                  </EmptyState>
                )
              }
              toolbarEnd={isOperator && (items.length > 0 || unavailable.length > 0) && createButtons}
            />
          </>
        )}
      </QueryBoundary>
      {editing && (
        <TitledDialog
          title={editing.job ? `Edit backup job "${editing.job.name}"` : 'Create backup job'}
          wide
          onClose={close}
        >
          <JobForm {...editing} onClose={close} />
        </TitledDialog>
      )}
    </>
  )
}
