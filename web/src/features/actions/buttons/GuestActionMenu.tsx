import { LazyMenu } from '../../../components/overlays/LazyMenu.tsx'
import { Menu, type MenuEntry } from '../../../components/overlays/Menu.tsx'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { useHasRole } from '../../auth/store.ts'
import { getGuestManagementActions, getGuestPowerActions } from '../resourceActions.ts'
import { openPrivilegesDialog } from '../store.ts'
import { useGuestActions } from '../useGuestActions.ts'

interface Props {
  readonly cluster: string
  readonly guest: GuestView
}

const getLabel = (guest: GuestView) => `Actions for ${guest.name}`

/** The menu of a table row. It requests nothing until it is opened. */
export function GuestActionMenu({ cluster, guest }: Props) {
  const isOperator = useHasRole('operator')
  if (!isOperator || guest.missing) {
    return null
  }
  return (
    <LazyMenu label={getLabel(guest)}>
      <ActiveMenu cluster={cluster} guest={guest} />
    </LazyMenu>
  )
}

function ActiveMenu({ cluster, guest }: Props) {
  const { isOffered, getDenials, toMenuItem } = useGuestActions(cluster, guest)
  const getItems = (): readonly MenuEntry[] => {
    const power = getGuestPowerActions(cluster, guest)
    const management = getGuestManagementActions(cluster, guest).filter(isOffered)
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
  return <Menu label={getLabel(guest)} items={getItems} />
}
