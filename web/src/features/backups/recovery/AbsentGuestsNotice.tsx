import { useState } from 'react'
import { Notice } from '../../../components/status/Notice.tsx'
import type { AbsentGuest } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { useHasRole } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { RestoreGuestsDialog } from './RestoreGuestsDialog.tsx'

interface Props {
  readonly guests: readonly AbsentGuest[]
  readonly showCluster: boolean
}

/** Counts the guests that exist only as backups, and offers to restore them. */
export function AbsentGuestsNotice({ guests, showCluster }: Props) {
  const isOperator = useHasRole('operator')
  const clusters = useClusterStore((store) => store.clusters)
  const [openCluster, setOpenCluster] = useState<string | null>(null)
  if (guests.length === 0) {
    return null
  }
  return (
    <>
      <Notice title={`${formatCount(guests.length, 'guest exists', 'guests exist')} only in backups`} banner>
        {isOperator && (
          <div className="inline backup-fixes">
            {[...new Set(guests.map(({ cluster }) => cluster))].map((cluster) => (
              <button key={cluster} type="button" className="btn" onClick={() => setOpenCluster(cluster)}>
                Restore guests{showCluster && ` of ${clusters[cluster]?.header.name ?? cluster}`}…
              </button>
            ))}
          </div>
        )}
      </Notice>
      {openCluster !== null && (
        <RestoreGuestsDialog
          cluster={openCluster}
          guests={guests.filter(({ cluster }) => cluster === openCluster)}
          onClose={() => setOpenCluster(null)}
        />
      )}
    </>
  )
}
