import { ChevronDown } from 'lucide-react'
import { Menu } from '../../../components/overlays/Menu.tsx'
import type { NodeView } from '../../../contract/hubs.gen.ts'
import { useHasRole, useHasWholeClusters } from '../../auth/store.ts'
import { useHasOtherNodes } from '../../clusters/hasOtherNodes.ts'
import { useActionsBlocked } from '../permissions/useActionsBlocked.ts'
import { getBulkActions, getNodeActions, getOfflineNodeActions } from '../resourceActions.ts'
import { startAction } from '../runs/startAction.ts'
import { ActionButtons } from './ActionButtons.tsx'
import { useReturnGuestsAction } from './useReturnGuestsAction.ts'

/** The node's own actions, followed by a menu of actions on all its guests. */
export function NodeActions({ cluster, node }: { readonly cluster: string; readonly node: NodeView }) {
  const isOperator = useHasRole('operator')
  const hasWholeClusters = useHasWholeClusters()
  const blockedReason = useActionsBlocked()
  const canMigrate = useHasOtherNodes(cluster)
  const returnActions = useReturnGuestsAction(
    cluster,
    node.name,
    isOperator && hasWholeClusters && canMigrate,
  )
  const label = `Actions for ${node.name}`
  if (!isOperator || !hasWholeClusters || node.missing || node.status === 'unknown') {
    return null
  }
  if (node.status === 'offline') {
    return <ActionButtons label={label} actions={getOfflineNodeActions(cluster, node.name)} />
  }
  const bulkItems = getBulkActions(cluster, `all guests on ${node.name}`, { node: node.name }).map(
    (action) => ({
      label: action.title,
      danger: action.danger,
      disabledReason: blockedReason,
      onSelect: () => startAction(action),
    }),
  )
  return (
    <>
      <ActionButtons
        label={label}
        actions={[...returnActions, ...getNodeActions(cluster, node.name)].filter(
          ({ tool }) => canMigrate || tool !== 'evacuate_node',
        )}
      />
      <Menu
        label="Bulk actions"
        trigger={
          <>
            Bulk actions <ChevronDown size={14} />
          </>
        }
        items={bulkItems}
      />
    </>
  )
}
