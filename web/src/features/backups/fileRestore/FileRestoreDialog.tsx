import { useQuery } from '@tanstack/react-query'
import { Fragment, useCallback, useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { BackupEntry } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { ConfirmIdentityForm, needsReauthentication } from '../../auth/ConfirmIdentityForm.tsx'
import { listBackupFiles } from './api.ts'
import { BackupEntryTable } from './BackupEntryTable.tsx'
import { useBackupDownload } from './useBackupDownload.ts'

interface Props {
  readonly cluster: string
  readonly volume: string
  readonly onClose: () => void
}

const MAX_PENDING_RETRIES = 10

/** Browses a backup and downloads its files. */
export function FileRestoreDialog({ cluster, volume, onClose }: Props) {
  const [trail, setTrail] = useState<readonly BackupEntry[]>([])
  const [filter, setFilter] = useState('')
  const path = trail.at(-1)?.path ?? null
  const listing = useQuery({
    queryKey: ['backupFiles', cluster, volume, path],
    queryFn: () => listBackupFiles({ cluster, volume, path }),
    // Every request is audited, and a backup never changes.
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: (count, error) =>
      describeError(error).code === 'FILE_RESTORE_PENDING' && count < MAX_PENDING_RETRIES,
    retryDelay: 1000,
  })
  const { download, cancel } = useBackupDownload(cluster, volume)
  const open = useCallback((entry: BackupEntry) => {
    setTrail((current) => [...current, entry])
    setFilter('')
  }, [])
  const goUpTo = (depth: number) => {
    setTrail(trail.slice(0, depth))
    setFilter('')
  }
  const retry = () => {
    if (needsReauthentication(download.error) && download.variables) {
      download.mutate(download.variables)
    }
    if (listing.isError) {
      void listing.refetch()
    }
  }
  const locked = needsReauthentication(listing.error) || needsReauthentication(download.error)

  return (
    <TitledDialog title="Restore files" wide onClose={onClose}>
      {locked ? (
        <ConfirmIdentityForm purpose="read the files in this backup" onConfirmed={retry} onCancel={onClose} />
      ) : (
        <div className="stack">
          <nav className="inline" aria-label="Path in the backup">
            {[volume, ...trail.map(({ name }) => name)].map((name, depth) => (
              <Fragment key={trail[depth - 1]?.path ?? ''}>
                {depth > 0 && <span className="dim">/</span>}
                <button
                  type="button"
                  className="link"
                  aria-current={depth === trail.length ? 'location' : undefined}
                  onClick={() => goUpTo(depth)}
                >
                  {name}
                </button>
              </Fragment>
            ))}
          </nav>
          {download.isPending && (
            <div className="inline" role="status">
              <span className="grow">Downloading {download.variables.name}…</span>
              <button type="button" className="btn" onClick={cancel}>
                Cancel download
              </button>
            </div>
          )}
          <ErrorMessage error={download.error} />
          {listing.isPending && trail.at(-1)?.kind === 'disk' && (
            <p className="dim">Opening a VM disk can take a minute.</p>
          )}
          <QueryBoundary query={listing} subject="files">
            {(directory) => (
              <BackupEntryTable
                directory={directory}
                filter={filter}
                downloading={download.isPending}
                onFilterChange={setFilter}
                onOpen={open}
                onDownload={download.mutate}
              />
            )}
          </QueryBoundary>
        </div>
      )}
    </TitledDialog>
  )
}
