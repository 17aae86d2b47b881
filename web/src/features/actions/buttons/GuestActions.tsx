import { ChevronDown } from 'lucide-react'
import { Menu, type MenuEntry } from '../../../components/overlays/Menu.tsx'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { useIsNarrowPage } from '../../../hooks/usePageWidth.ts'
import { useHasRole } from '../../auth/store.ts'
import { getGuestManagementActions, getGuestPowerActions } from '../resourceActions.ts'
import { startAction } from '../runs/startAction.ts'
import type { ResourceAction } from '../store.ts'
import { useGuestActions } from '../useGuestActions.ts'
import { MissingPrivilegesButton } from './MissingPrivilegesButton.tsx'
import '../actions.css'

const commonTools = new Set(['unlock_guest', 'migrate_guest', 'update_guest'])

interface Props {
  readonly cluster: string
  readonly guest: GuestView
  /** Added to the end of the menu. */
  readonly extraItems?: readonly MenuEntry[]
}

/** The buttons of a guest's page. Less common actions are in the "More" menu; a phone has one button. */
export function GuestActions({ cluster, guest, extraItems = [] }: Props) {
  const isOperator = useHasRole('operator')
  const isNarrow = useIsNarrowPage()
  const { isOffered, getDisabledReason, getDenials, toMenuItem } = useGuestActions(cluster, guest, isOperator)
  const power = getGuestPowerActions(cluster, guest)
  const management = getGuestManagementActions(cluster, guest).filter(isOffered)
  const actions = [...power, ...management]
  if (!isOperator || actions.length === 0) {
    return null
  }
  const isCommon = (action: ResourceAction) => {
    if (guest.template) {
      return action.tool === 'clone_guest'
    }
    if (isNarrow) {
      return action === power[0]
    }
    return power.includes(action) ? action.tool !== 'suspend_vm' : commonTools.has(action.tool)
  }
  const getMenuItems = (group: readonly ResourceAction[]) =>
    group.filter((action) => !isCommon(action)).map(toMenuItem)
  return (
    <fieldset className="action-group" aria-label={`Actions for ${guest.name}`}>
      {actions.filter(isCommon).map((action) => (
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
      {(extraItems.length > 0 || !actions.every(isCommon)) && (
        <Menu
          label="More actions"
          trigger={
            <>
              More <ChevronDown size={14} />
            </>
          }
          items={[
            ...getMenuItems(power),
            'separator',
            ...getMenuItems(management),
            'separator',
            ...extraItems,
          ]}
        />
      )}
      <MissingPrivilegesButton denials={getDenials(actions)} />
    </fieldset>
  )
}
