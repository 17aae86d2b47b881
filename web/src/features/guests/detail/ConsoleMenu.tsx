import { ChevronDown, Monitor } from 'lucide-react'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { useNeedsSshSetup } from '../../actions/ssh/availability.ts'
import { openConsoleWindow } from '../../console/consoleWindow.ts'
import { focusOrOpenTerminal } from '../../terminal/store.ts'
import type { GuestProps } from './guestProps.ts'

/** The consoles of a running guest. Without SSH, a container's terminal would be its text console. */
export function ConsoleMenu({ cluster, guest }: GuestProps) {
  const { vmid, name, node, type } = guest
  const hasSsh = useNeedsSshSetup(cluster, node) === false
  return (
    <Menu
      label="Console"
      trigger={
        <>
          <Monitor size={14} aria-hidden="true" /> Console <ChevronDown size={14} />
        </>
      }
      items={[
        { label: 'Graphical console', onSelect: () => openConsoleWindow(cluster, vmid) },
        { label: 'Text console', onSelect: () => focusOrOpenTerminal(cluster, `console/${vmid}`, name) },
        type === 'container' &&
          hasSsh && {
            label: 'Terminal',
            onSelect: () => focusOrOpenTerminal(cluster, `guest/${vmid}`, name),
          },
      ]}
    />
  )
}
