import { ConfirmationDialog } from '../../features/actions/dialogs/ConfirmationDialog.tsx'
import { GuestActionDialog } from '../../features/actions/dialogs/GuestActionDialog.tsx'
import { IncludeProtectedDialog } from '../../features/actions/dialogs/IncludeProtectedDialog.tsx'
import { NodeActionDialog } from '../../features/actions/dialogs/NodeActionDialog.tsx'
import { PrivilegesDialog } from '../../features/actions/dialogs/PrivilegesDialog.tsx'
import { ProvisioningActionDialog } from '../../features/actions/dialogs/ProvisioningActionDialog.tsx'
import { RestoreBackupDialog } from '../../features/actions/dialogs/RestoreBackupDialog.tsx'
import { RestoreDrillDialog } from '../../features/actions/dialogs/RestoreDrillDialog.tsx'
import { UpgradeActionDialog } from '../../features/actions/dialogs/UpgradeActionDialog.tsx'
import { type ActionDialogState, closeActionDialog } from '../../features/actions/store.ts'
import { ApprovalDialog } from '../../features/approvals/ApprovalDialog.tsx'
import { BreakGlassDialog } from '../../features/approvals/BreakGlassDialog.tsx'
import { JobConfirmationDialog } from '../../features/jobs/JobConfirmationDialog.tsx'
import { SshSetupDialog } from '../../features/ssh/SshSetupDialog.tsx'
import { UpgradeReadinessDialog } from '../../features/updates/UpgradeReadinessDialog.tsx'

export default function DialogSwitch({ dialog }: { readonly dialog: ActionDialogState }) {
  const onClose = () => closeActionDialog(dialog)
  switch (dialog.kind) {
    case 'confirm':
      if (dialog.plan.steps) {
        return <JobConfirmationDialog key={dialog.request.tool} dialog={dialog} onClose={onClose} />
      }
      return <ConfirmationDialog key={dialog.request.title} dialog={dialog} onClose={onClose} />
    case 'approval':
      return <ApprovalDialog key={dialog.approval.id} approval={dialog.approval} onClose={onClose} />
    case 'breakGlass':
      return <BreakGlassDialog onClose={onClose} />
    case 'ssh':
      return <SshSetupDialog cluster={dialog.cluster} onClose={onClose} />
    case 'privileges':
      return <PrivilegesDialog denials={dialog.denials} onClose={onClose} />
    case 'includeProtected':
      return (
        <IncludeProtectedDialog key={JSON.stringify(dialog)} request={dialog.request} onClose={onClose} />
      )
    case 'restore':
      return <RestoreBackupDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    case 'drill':
      return <RestoreDrillDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    case 'createContainer':
    case 'createVm':
    case 'download':
    case 'uploadIso':
      return <ProvisioningActionDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    case 'evacuate':
    case 'maintenance':
      return <NodeActionDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    case 'upgradeReadiness':
      return <UpgradeReadinessDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    case 'upgradeNode':
      return <UpgradeActionDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
    default:
      return <GuestActionDialog key={JSON.stringify(dialog)} dialog={dialog} onClose={onClose} />
  }
}
