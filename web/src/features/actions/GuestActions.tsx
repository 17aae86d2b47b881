import { ChevronDown } from 'lucide-react'
import { Menu } from '../../components/Menu.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { useHasRole } from '../auth/store.ts'
import { MissingPrivilegesButton } from './MissingPrivilegesButton.tsx'
import { getGuestManagementActions, getGuestPowerActions } from './resourceActions.ts'
import { startAction } from './startAction.ts'
import { useGuestActions } from './useGuestActions.ts'
import './actions.css'

const menuTools = new Set([
  'suspend_vm',
  'resize_disk',
  'clone_guest',
  'create_snapshot',
  'rollback_snapshot',
  'backup_guest',
  'restore_backup',
])

/** The buttons of a guest's page. Less common actions are in the "More" menu. */
export function GuestActions({ cluster, guest }: { readonly cluster: string; readonly guest: GuestView }) {
  const isOperator = useHasRole('operator')
  const { getDisabledReason, getDenials, toMenuItem } = useGuestActions(cluster, guest, isOperator)
  const actions = [...getGuestPowerActions(cluster, guest), ...getGuestManagementActions(cluster, guest)]
  if (!isOperator || actions.length === 0) {
    return null
  }
  const menuActions = guest.template ? [] : actions.filter(({ tool }) => menuTools.has(tool))
  const buttonActions = actions.filter((action) => !menuActions.includes(action))
  return (
    <fieldset className="action-group" aria-label={`Actions for ${guest.name}`}>
      {buttonActions.map((action) => (
        <button
          key={action.label}
          type="button"
          className={action.danger ? 'btn btn-danger' : 'btn'}
          disabled={getDisabledReason(action) !== undefined}
          title={getDisabledReason(action)}
          onClick={() => startAction(action)}
        >
          {action.label}
        </button>
      ))}
      {menuActions.length > 0 && (
        <Menu
          label="More actions"
          trigger={
            <>
              More <ChevronDown size={14} />
            </>
          }
          items={menuActions.map(toMenuItem)}
        />
      )}
      <MissingPrivilegesButton denials={getDenials(actions)} />
    </fieldset>
  )
}
