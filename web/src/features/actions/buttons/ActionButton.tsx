import type { ReactNode } from 'react'
import { useHasRole } from '../../auth/store.ts'
import { openActionDialog } from '../dialogStore.ts'
import { useActionsBlocked } from '../permissions/useActionsBlocked.ts'
import { isScopeDenial, useDenial } from '../permissions/useDeniedActions.ts'
import { runTool } from '../runs/runTool.ts'
import type { ActionDialog, ToolRequest } from '../store.ts'
import { MissingPrivilegesButton } from './MissingPrivilegesButton.tsx'

interface Props {
  readonly cluster: string
  readonly request?: ToolRequest | undefined
  /** Takes precedence over `request`. */
  readonly dialog?: ActionDialog | undefined
  readonly danger?: boolean | undefined
  /** Disables the button and explains why. */
  readonly disabledReason?: string | undefined
  readonly children: ReactNode
}

const dialogTools: Readonly<Record<ActionDialog['kind'], string>> = {
  addToHa: 'add_to_ha',
  replicate: 'create_replication_job',
  migrate: 'migrate_guest',
  edit: 'update_guest',
  resize: 'resize_disk',
  addSpace: 'add_space',
  upgradeReadiness: 'check_upgrade_readiness',
  clone: 'clone_guest',
  snapshot: 'create_snapshot',
  rollback: 'rollback_snapshot',
  backup: 'backup_guest',
  restore: 'restore_backup',
  delete: 'delete_guest',
  drill: 'test_restore',
  createContainer: 'create_container',
  createVm: 'create_vm',
  download: 'download_template',
  uploadIso: 'upload_iso',
  evacuate: 'evacuate_node',
  maintenance: 'maintain_node',
  upgradeNode: 'upgrade_node',
}

function getCall({ request, dialog }: Props): Pick<ToolRequest, 'tool' | 'args'> {
  if (!dialog) {
    return request ?? { tool: '', args: {} }
  }
  const { vmid, node } = dialog as { readonly vmid?: number; readonly node?: string }
  return { tool: dialogTools[dialog.kind], args: { guest: vmid, node } }
}

/** Runs a tool or opens its dialog. Hidden if the user's role or scope excludes it; otherwise disabled, with the reason, when it cannot run. */
export function ActionButton(props: Props) {
  return useHasRole('operator') ? <OperatorButton {...props} /> : null
}

function OperatorButton(props: Props) {
  const { cluster, request, dialog, danger, children } = props
  const { tool, args } = getCall(props)
  const denial = useDenial(cluster, tool, args)
  const disabledReason = useActionsBlocked() ?? props.disabledReason ?? denial?.reason
  if (isScopeDenial(denial)) {
    return null
  }
  const start = () => {
    if (dialog) {
      openActionDialog(dialog)
    } else if (request) {
      void runTool(request)
    }
  }
  return (
    <>
      <button
        type="button"
        className={danger ? 'btn btn-danger' : 'btn'}
        disabled={disabledReason !== undefined}
        title={disabledReason}
        onClick={start}
      >
        {children}
      </button>
      {denial && <MissingPrivilegesButton denials={[denial]} iconOnly />}
    </>
  )
}
