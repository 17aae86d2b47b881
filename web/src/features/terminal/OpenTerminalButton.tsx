import { SquareTerminal } from 'lucide-react'
import { runWithSsh } from '../actions/ssh/availability.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { focusOrOpenTerminal } from './store.ts'

interface Props {
  readonly cluster: string
  readonly target: string
  readonly title: string
  readonly label?: 'Terminal' | 'Serial console'
}

/** Opens a terminal in the dock. Hidden from viewers. */
export function OpenTerminalButton({ cluster, target, title, label = 'Terminal' }: Props) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const node = target.startsWith('node/') ? target.slice('node/'.length) : null
  if (!isOperator || (isScoped && node !== null)) {
    return null
  }
  const open = () => focusOrOpenTerminal(cluster, target, title)
  return (
    <button
      type="button"
      className="btn"
      aria-label={`${label} on ${title}`}
      onClick={() => (node === null ? open() : void runWithSsh(cluster, node, open))}
    >
      <SquareTerminal size={14} /> {label}
    </button>
  )
}
