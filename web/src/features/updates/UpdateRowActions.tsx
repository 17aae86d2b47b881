import { LazyMenu } from '../../components/overlays/LazyMenu.tsx'
import { Menu } from '../../components/overlays/Menu.tsx'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { getGuestCheckAction, getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { useDeniedActions } from '../actions/permissions/useDeniedActions.ts'
import { startAction } from '../actions/runs/startAction.ts'
import type { ResourceAction } from '../actions/store.ts'
import { DEMO_KEY } from '../clusters/api.ts'
import type { UpdateRow } from './updateRows.ts'

interface Props {
  readonly row: UpdateRow

  /** Opens the guest update dialog. */
  readonly onUpdate: (row: UpdateRow) => void
}

function listActions({ cluster, guest, node }: UpdateRow, hasUpdates: boolean): readonly ResourceAction[] {
  if (!guest) {
    return getNodeUpdateActions(cluster, node, hasUpdates)
  }
  // The check of one container needs SSH, which does not reach a simulated one.
  return cluster === DEMO_KEY && guest.type === 'container' ? [] : [getGuestCheckAction(cluster, guest)]
}

/** A button if there is something to install, and a menu with the other actions. */
export function UpdateRowActions({ row, onUpdate }: Props) {
  const { cluster, guest, total } = row
  const hasUpdates = (total ?? 0) > 0
  const actions = listActions(row, hasUpdates)
  const upgrade = actions.find(({ tool }) => tool === 'upgrade_node')
  const label = `Update actions for ${row.name}`
  return (
    <span className="updates-actions">
      {upgrade && (
        <ActionButton cluster={cluster} request={upgrade}>
          Update…
        </ActionButton>
      )}
      {hasUpdates && guest && (
        <button type="button" className="btn" onClick={() => onUpdate(row)}>
          Update…
        </button>
      )}
      {actions.length > 0 && (
        <LazyMenu label={label}>
          <RowMenu label={label} row={row} actions={actions.filter((action) => action !== upgrade)} />
        </LazyMenu>
      )}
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
