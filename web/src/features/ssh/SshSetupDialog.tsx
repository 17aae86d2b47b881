import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { useHasRole } from '../auth/store.ts'
import { SshSetup } from './SshSetup.tsx'

interface Props {
  readonly cluster: string | undefined
  readonly onClose: () => void
}

export function SshSetupDialog({ cluster, onClose }: Props) {
  const isAdmin = useHasRole('admin')
  return (
    <TitledDialog title={isAdmin ? 'Set up SSH' : 'SSH is not set up'} wide={isAdmin} onClose={onClose}>
      <div className="stack">
        {isAdmin ? (
          <SshSetup cluster={cluster} />
        ) : (
          <p>This action needs SSH to the node. Ask an administrator to set it up under Settings → SSH.</p>
        )}
        <div className="dialog-actions">
          <button type="button" className="btn" onClick={onClose}>
            Close
          </button>
        </div>
      </div>
    </TitledDialog>
  )
}
