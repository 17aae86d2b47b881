import { LazyMenu } from '../../components/overlays/LazyMenu.tsx'
import { Menu } from '../../components/overlays/Menu.tsx'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { getGuestUpdateActions, getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { useDeniedActions } from '../actions/permissions/useDeniedActions.ts'
import { startAction } from '../actions/runs/startAction.ts'
import type { ResourceAction } from '../actions/store.ts'
import type { UpdateRow } from './updateRows.ts'

interface Props {
  readonly row: UpdateRow

  /** Opens the guest update dialog. */
  readonly onUpdate: (row: UpdateRow) => void
}

/** A button if there is something to install, and a menu with the other actions. */
export function UpdateRowActions({ row, onUpdate }: Props) {
  const { cluster, guest, node, total, check } = row
  const hasUpdates = (total ?? 0) > 0
  // The plain upgrade of a container runs apt.
  const needsDialog = guest?.type === 'vm' || Boolean(check?.packageManager)
  const actions = guest
    ? getGuestUpdateActions(cluster, guest, hasUpdates && !needsDialog)
    : getNodeUpdateActions(cluster, node, hasUpdates)
  const upgrade = actions.find(({ tool }) => tool === 'upgrade_node' || tool === 'upgrade_container')
  const label = `Update actions for ${row.name}`
  return (
    <span className="updates-actions">
      {upgrade && (
        <ActionButton cluster={cluster} request={upgrade}>
          Update…
        </ActionButton>
      )}
      {hasUpdates && needsDialog && (
        <button type="button" className="btn" onClick={() => onUpdate(row)}>
          Update…
        </button>
      )}
      <LazyMenu label={label}>
        <RowMenu label={label} row={row} actions={actions.filter((action) => action !== upgrade)} />
      </LazyMenu>
    </span>
  )
}

interface MenuProps {
  readonly label: string
  readonly row: UpdateRow
  readonly actions: readonly ResourceAction[]
}

function RowMenu({ label, row, actions }: MenuProps) {
  const blockedReason = useActionsBlocked()
  const denials = useDeniedActions(row.cluster, row.guest?.vmid ?? row.node)
  const items = actions.map((action) => ({
    label: action.label,
    disabledReason: blockedReason ?? denials.find(({ tool }) => tool === action.tool)?.reason,
    onSelect: () => startAction(action),
  }))
  return <Menu label={label} items={items} />
}
