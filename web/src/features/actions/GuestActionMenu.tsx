import { useState } from 'react'
import { Menu, type MenuEntry } from '../../components/Menu.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { useHasRole } from '../auth/store.ts'
import { getGuestManagementActions, getGuestPowerActions } from './resourceActions.ts'
import { openPrivilegesDialog } from './store.ts'
import { useGuestActions } from './useGuestActions.ts'

/** The menu of a table row. It requests nothing until it is pressed or focused. */
export function GuestActionMenu({ cluster, guest }: { readonly cluster: string; readonly guest: GuestView }) {
  const isOperator = useHasRole('operator')
  const [used, setUsed] = useState(false)
  const { getDenials, toMenuItem } = useGuestActions(cluster, guest, used)
  if (!isOperator || guest.missing) {
    return null
  }
  const getItems = (): readonly MenuEntry[] => {
    const power = getGuestPowerActions(cluster, guest)
    const management = getGuestManagementActions(cluster, guest)
    const denials = getDenials([...power, ...management])
    return [
      denials.length > 0 && {
        label: 'Show missing privileges',
        onSelect: () => openPrivilegesDialog(denials),
      },
      'separator',
      ...power.map(toMenuItem),
      'separator',
      ...management.map(toMenuItem),
    ]
  }
  return (
    <span onPointerDownCapture={() => setUsed(true)} onFocusCapture={() => setUsed(true)}>
      <Menu label={`Actions for ${guest.name}`} items={getItems} />
    </span>
  )
}
