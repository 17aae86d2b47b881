import { SquareTerminal } from 'lucide-react'
import { runWithSsh } from '../actions/ssh/availability.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { focusOrOpenTerminal } from './store.ts'

/** Opens a node's terminal in the dock. Hidden from viewers and users with a scope. */
export function OpenTerminalButton({ cluster, node }: { readonly cluster: string; readonly node: string }) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  if (!isOperator || isScoped) {
    return null
  }
  const open = () => focusOrOpenTerminal(cluster, `node/${node}`, node)
  return (
    <button
      type="button"
      className="btn"
      aria-label={`Terminal on ${node}`}
      onClick={() => void runWithSsh(cluster, node, open)}
    >
      <SquareTerminal size={14} /> Terminal
    </button>
  )
}
