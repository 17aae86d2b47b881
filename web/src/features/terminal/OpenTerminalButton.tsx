import { SquareTerminal } from 'lucide-react'
import { useHasRole } from '../auth/store.ts'
import { focusOrOpenTerminal } from './store.ts'

interface Props {
  readonly cluster: string
  readonly target: string
  readonly title: string
  readonly label?: 'Terminal' | 'Serial console'
}

/** Opens a terminal in the dock. Hidden from viewers. */
export function OpenTerminalButton({ cluster, target, title, label = 'Terminal' }: Props) {
  if (!useHasRole('operator')) {
    return null
  }
  return (
    <button
      type="button"
      className="btn"
      aria-label={`${label} on ${title}`}
      onClick={() => focusOrOpenTerminal(cluster, target, title)}
    >
      <SquareTerminal size={14} /> {label}
    </button>
  )
}
