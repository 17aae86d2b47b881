import { SquareTerminal } from 'lucide-react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { runWithSsh } from '../../actions/ssh/availability.ts'
import { SshSetupBanner } from '../../actions/ssh/SshRequired.tsx'
import { useHasRole } from '../../auth/store.ts'
import { getResourceStatus } from '../../clusters/resources/resourceStatus.ts'
import { openTerminal, useTerminalStore } from '../../terminal/store.ts'
import { TerminalList } from '../../terminal/TerminalList.tsx'
import type { NodeTabProps } from './tabProps.ts'

export function ShellTab({ cluster, node }: NodeTabProps) {
  const isOperator = useHasRole('operator')
  const target = `node/${node.name}`
  const terminals = useTerminalStore(({ all }) => all).filter(
    (tab) => tab.cluster === cluster && tab.target === target,
  )
  if (!isOperator) {
    return <EmptyState title="A shell requires the operator role" />
  }
  const isOnline = getResourceStatus(node) === 'online'
  return (
    <Panel title="Shell">
      <div className="stack">
        <SshSetupBanner cluster={cluster} node={node.name} reason="A shell needs it." />
        <p>
          Opens an SSH shell on {node.name} in the terminal dock, which stays open while you visit other
          pages. Approvals and the kill switch do not apply to commands typed there.
        </p>
        <div className="inline">
          <button
            type="button"
            className="btn btn-strong"
            disabled={!isOnline}
            onClick={() =>
              void runWithSsh(cluster, node.name, () => openTerminal(cluster, target, node.name))
            }
          >
            <SquareTerminal size={14} /> Open shell
          </button>
          {!isOnline && <span className="dim">{node.name} is not online.</span>}
        </div>
        <TerminalList terminals={terminals} />
      </div>
    </Panel>
  )
}
