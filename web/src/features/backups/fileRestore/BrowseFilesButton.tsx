import { useState } from 'react'
import { useHasRole } from '../../auth/store.ts'
import { isPbsBackup } from './api.ts'
import { FileRestoreDialog } from './FileRestoreDialog.tsx'

/** Shown only to administrators, and only for backups on a Proxmox Backup Server. */
export function BrowseFilesButton({
  cluster,
  volume,
}: {
  readonly cluster: string
  readonly volume: string
}) {
  const isAdmin = useHasRole('admin')
  const [open, setOpen] = useState(false)
  if (!isAdmin || !isPbsBackup(volume)) {
    return null
  }
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        Browse files
      </button>{' '}
      {open && <FileRestoreDialog cluster={cluster} volume={volume} onClose={() => setOpen(false)} />}
    </>
  )
}
