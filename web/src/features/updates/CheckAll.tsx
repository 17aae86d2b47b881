import { RefreshCw } from 'lucide-react'
import { useState } from 'react'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import { limitConcurrency } from '../../lib/async/limitConcurrency.ts'
import { getSessionEpoch } from '../../lib/auth/sessionEpoch.ts'
import { createStore } from '../../lib/createStore.ts'
import { formatCount } from '../../lib/format.ts'
import { getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../actions/runs/runTool.ts'
import type { ToolRun } from '../actions/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { CHECK_TOOL, useGuestCheckRuns } from './guests/useGuestCheckRuns.ts'

const inTurn = limitConcurrency(3)

const NO_THRESHOLDS = { warningThreshold: Infinity, criticalThreshold: Infinity } as const

/** The check of the nodes continues while the user is on another page. */
const useNodeCheckStore = createStore('nodeChecks', () => ({ finished: 0, total: 0 }))

const listNodeChecks = ({ key, nodes }: Cluster) =>
  [...nodes.values()]
    .filter((node) => getResourceStatus(node) === 'online')
    .flatMap(({ name }) => getNodeUpdateActions(key, name, false))
    .filter(({ tool }) => tool === 'refresh_updates')

/** The server checks the guests in one run. Each node is a call of its own, so that the gate decides on each. */
function checkAll(clusters: readonly Cluster[]): void {
  const epoch = getSessionEpoch()
  const nodeChecks = clusters.flatMap(listNodeChecks)
  useNodeCheckStore.setState({ finished: 0, total: nodeChecks.length })
  for (const { key } of clusters) {
    void runTool({ title: 'Check all guests for updates', tool: CHECK_TOOL, args: { cluster: key } })
  }
  for (const check of nodeChecks) {
    void inTurn(async () => {
      // The next user of this browser has not asked for the check.
      if (getSessionEpoch() === epoch) {
        await runTool(check)
      }
      useNodeCheckStore.setState(({ finished }) => ({ finished: finished + 1 }))
    })
  }
}

export function CheckAllButton({ clusters }: { readonly clusters: readonly Cluster[] }) {
  const blockedReason = useActionsBlocked()
  const isCheckingNodes = useNodeCheckStore(({ finished, total }) => finished < total)
  const isChecking = useGuestCheckRuns().length > 0 || isCheckingNodes
  return (
    <button
      type="button"
      className="btn btn-strong"
      disabled={isChecking || blockedReason !== null}
      title={blockedReason ?? undefined}
      onClick={() => checkAll(clusters)}
    >
      <RefreshCw size={14} /> {isChecking ? 'Checking…' : 'Check all'}
    </button>
  )
}

export function CheckProgress() {
  const runs = useGuestCheckRuns()
  const { finished, total } = useNodeCheckStore()
  if (runs.length === 0 && finished >= total) {
    return null
  }
  return (
    <div className="panel-grid">
      {finished < total && (
        <UsageBar
          showLabel
          label={`Checked ${finished} of ${formatCount(total, 'node')}.`}
          fraction={finished / total}
          {...NO_THRESHOLDS}
        />
      )}
      {runs.map((run) => (
        <RunProgress key={run.id} run={run} />
      ))}
    </div>
  )
}

function RunProgress({ run }: { readonly run: ToolRun }) {
  // The messages about single guests have no share.
  const [share, setShare] = useState(0)
  if (run.share && run.share > share) {
    setShare(run.share)
  }
  return <UsageBar showLabel label={run.message ?? 'Checking guests…'} fraction={share} {...NO_THRESHOLDS} />
}
