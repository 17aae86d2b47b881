import { Monitor } from 'lucide-react'
import type { MouseEvent } from 'react'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { useHasRole } from '../auth/store.ts'
import { consolePath, openConsoleWindow } from './consoleWindow.ts'

interface Props {
  readonly cluster: string
  readonly guest: Pick<GuestView, 'vmid' | 'status'>
  readonly className?: string | undefined
}

const ICON = <Monitor size={14} aria-hidden="true" />

/** Opens a running guest's graphical console in its own window. Hidden from viewers. */
export function ConsoleButton({ cluster, guest, className = 'btn' }: Props) {
  const isOperator = useHasRole('operator')
  if (!isOperator || guest.status !== 'running') {
    return null
  }
  const openWindow = (event: MouseEvent) => {
    if (!(event.ctrlKey || event.metaKey || event.shiftKey)) {
      event.preventDefault()
      openConsoleWindow(cluster, guest.vmid)
    }
  }
  return (
    <a
      className={className}
      href={consolePath(cluster, guest.vmid)}
      target="_blank"
      rel="noopener noreferrer"
      onClick={openWindow}
    >
      {ICON}
      Console
    </a>
  )
}
