import { useMutation } from '@tanstack/react-query'
import { RefreshCw } from 'lucide-react'
import { useState } from 'react'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import { limitConcurrency } from '../../lib/async/limitConcurrency.ts'
import { getNodeUpdateActions } from '../actions/maintenanceActions.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../actions/runs/runTool.ts'
import type { ToolRun } from '../actions/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getResourceStatus } from '../clusters/resources/resourceStatus.ts'
import { CHECK_TOOL, useGuestCheckRuns } from './guests/useGuestCheckRuns.ts'

const inTurn = limitConcurrency(3)

/** The server checks the guests in one run. Each node is a call of its own, so that the gate decides on each. */
function checkCluster({ key, nodes }: Cluster): readonly Promise<void>[] {
  const nodeChecks = [...nodes.values()]
    .filter((node) => getResourceStatus(node) === 'online')
    .flatMap(({ name }) =>
      getNodeUpdateActions(key, name, false).filter(({ tool }) => tool === 'refresh_updates'),
    )
  return [
    runTool({ title: 'Check all guests for updates', tool: CHECK_TOOL, args: { cluster: key } }),
    ...nodeChecks.map((check) => inTurn(() => runTool(check))),
  ]
}

export function CheckAllButton({ clusters }: { readonly clusters: readonly Cluster[] }) {
  const blockedReason = useActionsBlocked()
  const check = useMutation({ mutationFn: () => Promise.all(clusters.flatMap(checkCluster)) })
  const isChecking = useGuestCheckRuns().length > 0 || check.isPending
  return (
    <button
      type="button"
      className="btn btn-strong"
      disabled={isChecking || blockedReason !== null}
      title={blockedReason ?? undefined}
      onClick={() => check.mutate()}
    >
      <RefreshCw size={14} /> {isChecking ? 'Checking…' : 'Check all'}
    </button>
  )
}

export function CheckProgress() {
  return useGuestCheckRuns().map((run) => <RunProgress key={run.id} run={run} />)
}

function RunProgress({ run }: { readonly run: ToolRun }) {
  // The messages about single guests have no share.
  const [share, setShare] = useState(0)
  if (run.share && run.share > share) {
    setShare(run.share)
  }
  return (
    <UsageBar
      showLabel
      label={run.message ?? 'Checking guests…'}
      fraction={share}
      warningThreshold={Infinity}
      criticalThreshold={Infinity}
    />
  )
}
