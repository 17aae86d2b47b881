import { ChevronDown } from 'lucide-react'
import { Menu } from '../../components/overlays/Menu.tsx'
import { getNodeUpkeepActions } from '../actions/maintenanceActions.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { startAction } from '../actions/runs/startAction.ts'
import { useNeedsSshSetup } from '../actions/ssh/availability.ts'
import { useHasRole } from '../auth/store.ts'

const SSH_TOOLS = ['remove_old_kernels', 'check_upgrade_readiness']

/** The actions that a node needs only now and then. */
export function UpkeepMenu({ cluster, node }: { readonly cluster: string; readonly node: string }) {
  const isOperator = useHasRole('operator')
  const blockedReason = useActionsBlocked()
  const sshReason = useNeedsSshSetup(cluster, node) ? `Needs SSH to ${node}` : undefined
  if (!isOperator) {
    return null
  }
  return (
    <Menu
      label="Upkeep"
      className="btn btn-small"
      trigger={
        <>
          Upkeep <ChevronDown size={14} />
        </>
      }
      items={getNodeUpkeepActions(cluster, node).map((action) => ({
        label: action.label,
        disabledReason: blockedReason ?? (SSH_TOOLS.includes(action.tool) ? sshReason : undefined),
        onSelect: () => startAction(action),
      }))}
    />
  )
}
