import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import { formatGuest } from '../resourceActions.ts'
import type { GuestDialog } from '../store.ts'
import { AddSpaceForm } from './AddSpaceForm.tsx'
import { BackupForm } from './BackupForm.tsx'
import { CloneForm } from './CloneForm.tsx'
import { DeleteGuestForm } from './DeleteGuestForm.tsx'
import { EditGuest, ResizeDisk } from './edit/EditGuest.tsx'
import { AddToHaForm, ReplicationForm } from './HaForms.tsx'
import { MigrateForm } from './MigrateForm.tsx'
import { RollbackForm, SnapshotForm } from './SnapshotForms.tsx'

const kinds = {
  addToHa: { title: 'Add to HA:', Content: AddToHaForm },
  replicate: { title: 'Replicate', Content: ReplicationForm },
  migrate: { title: 'Migrate', Content: MigrateForm },
  edit: { title: 'Edit', Content: EditGuest },
  resize: { title: 'Edit', Content: ResizeDisk },
  addSpace: { title: 'Add space to', Content: AddSpaceForm },
  clone: { title: 'Clone', Content: CloneForm },
  snapshot: { title: 'Take a snapshot of', Content: SnapshotForm },
  rollback: { title: 'Roll back', Content: RollbackForm },
  backup: { title: 'Back up', Content: BackupForm },
  delete: { title: 'Delete', Content: DeleteGuestForm },
} as const

interface Props {
  readonly dialog: GuestDialog
  readonly onClose: () => void
}

export function GuestActionDialog({
  dialog: { kind, cluster, vmid, snapshot, targetNode, location, space },
  onClose,
}: Props) {
  const guest = useClusterStore(({ clusters }) => clusters[cluster]?.guests.get(vmid))
  const { title, Content } = kinds[kind]
  return (
    <TitledDialog
      title={`${title} ${guest ? formatGuest(guest) : `guest ${vmid}`}`}
      wide={kind === 'edit' || kind === 'resize'}
      onClose={onClose}
    >
      {guest ? (
        <Content
          cluster={cluster}
          guest={guest}
          snapshot={snapshot}
          targetNode={targetNode}
          location={location}
          space={space}
          onClose={onClose}
        />
      ) : (
        <ErrorMessage error={`Guest ${vmid} was not found in ${cluster}.`} />
      )}
    </TitledDialog>
  )
}
