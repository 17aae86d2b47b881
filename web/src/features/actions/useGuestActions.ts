import type { MenuItem } from '../../components/overlays/Menu.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { useHasOtherNodes } from '../clusters/hasOtherNodes.ts'
import { useActionsBlocked } from './permissions/useActionsBlocked.ts'
import { isScopeDenial, useDeniedActions } from './permissions/useDeniedActions.ts'
import { startAction } from './runs/startAction.ts'
import type { ResourceAction } from './store.ts'

/** Which of a guest's actions are disabled, and why. Privileges are loaded only while `enabled`. */
export function useGuestActions(cluster: string, guest: GuestView, enabled = true) {
  const blockedReason = useActionsBlocked()
  const canMigrate = useHasOtherNodes(cluster)
  const guestDenials = useDeniedActions(cluster, enabled ? guest.vmid : null)
  const nodeDenials = useDeniedActions(cluster, enabled ? guest.node : null)
  const findDenial = ({ tool }: ResourceAction) =>
    guestDenials.find((denied) => denied.tool === tool) ?? nodeDenials.find((denied) => denied.tool === tool)
  const getDisabledReason = (action: ResourceAction) => blockedReason ?? findDenial(action)?.reason
  return {
    isOffered: (action: ResourceAction) =>
      !isScopeDenial(findDenial(action)) && (canMigrate || action.tool !== 'migrate_guest'),
    getDisabledReason,
    getDenials: (actions: readonly ResourceAction[]) => actions.flatMap((action) => findDenial(action) ?? []),
    toMenuItem: (action: ResourceAction): MenuItem => {
      const missing = [...new Set(findDenial(action)?.missing.map(({ privilege }) => privilege))]
      const shortReason =
        missing.length > 0 ? `The API token lacks ${missing.join(', ')}.` : findDenial(action)?.reason
      return {
        label: action.label,
        danger: action.danger,
        disabledReason: blockedReason ?? shortReason,
        onSelect: () => startAction(action),
      }
    },
  }
}
