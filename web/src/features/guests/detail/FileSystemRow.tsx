import { useState } from 'react'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { UsageBar } from '../../../components/status/UsageBar.tsx'
import type { GuestFileSystemUsage } from '../../../contract/rest.gen.ts'
import { formatUsage, safeRatio } from '../../../lib/format.ts'
import { openActionDialog } from '../../actions/dialogStore.ts'
import { useHasRole } from '../../auth/store.ts'
import { FileSystemAlertDialog } from '../../problems/file-systems/FileSystemAlertDialog.tsx'
import { useFileSystemThreshold } from '../../problems/file-systems/useFileSystemThreshold.ts'

interface Props {
  readonly cluster: string
  readonly vmid: number
  readonly usage: GuestFileSystemUsage
}

/** The usage of one file system, with a menu that adds space to it and sets its thresholds. */
export function FileSystemRow({ cluster, vmid, usage: { mountPoint, type, usedBytes, totalBytes } }: Props) {
  const fileSystem = { cluster, target: `guest/${vmid}`, mountPoint }
  const { own, canEdit } = useFileSystemThreshold(fileSystem)
  const canAddSpace = useHasRole('operator') && mountPoint.startsWith('/')
  const [isEditing, setEditing] = useState(false)
  const notes = [type, own?.ignored && 'ignored'].filter(Boolean).join(', ')
  return (
    <div className="guest-file-system">
      <UsageBar
        label={notes ? `${mountPoint} (${notes})` : mountPoint}
        fraction={safeRatio(usedBytes, totalBytes)}
        text={formatUsage(usedBytes, totalBytes)}
        showLabel
      />
      {(canAddSpace || canEdit) && (
        <Menu
          label={`Actions for ${mountPoint}`}
          items={() => [
            canAddSpace && {
              label: 'Add space…',
              onSelect: () => openActionDialog({ kind: 'addSpace', cluster, vmid, space: { mountPoint } }),
            },
            canEdit && { label: 'Set thresholds…', onSelect: () => setEditing(true) },
          ]}
        />
      )}
      {isEditing && <FileSystemAlertDialog {...fileSystem} onClose={() => setEditing(false)} />}
    </div>
  )
}
