import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { ApprovalView, PendingFix } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { getApproval } from '../actions/api.ts'
import { openApprovalDialog } from '../actions/store.ts'
import { type ProposedFixes, proposedFixes, useHealthStore } from '../clusters/healthStore.ts'
import { useClusterStore } from '../clusters/store.ts'
import { planFix } from '../problems/api.ts'
import { formatRequester } from '../safety/formatActor.ts'
import { selectOpenApprovals, useGateStore } from '../safety/store.ts'
import { formatExpiry } from './approvalText.ts'
import { useSecondsLeft } from './useSecondsLeft.ts'
import './approvals.css'

/** Calls and proposed fixes that await approval. */
export function ApprovalList() {
  const pending = useGateStore((gate) => gate.pendingApprovals)
  const error = useGateStore((gate) => gate.error)
  const health = useHealthStore()
  const now = useClockStore((state) => state.now)
  if (error !== null) {
    return <ErrorMessage error={`Cannot load approvals: ${error}`} />
  }
  if (pending === null) {
    return <p role="status">Loading approvals…</p>
  }
  const approvals = selectOpenApprovals(pending, now)
  const fixGroups = proposedFixes(health.all, approvals)
  if (approvals.length === 0 && fixGroups.length === 0) {
    return <p className="dim">{health.failed ? 'Cannot load proposed fixes' : 'No pending approvals'}</p>
  }
  return (
    <ul aria-label="Pending approvals">
      {approvals.map((approval) => (
        <ApprovalRow key={approval.id} approval={approval} />
      ))}
      {fixGroups.map((group) => (
        <FixRows key={group.cluster} {...group} />
      ))}
    </ul>
  )
}

function ApprovalRow({ approval }: { readonly approval: ApprovalView }) {
  const secondsLeft = useSecondsLeft(approval.expiresAt)
  return (
    <li className="approval-row">
      <div>
        <p className="approval-summary">{approval.plan.summary}</p>
        <p className="dim">
          {formatRequester(approval)} · {formatExpiry(secondsLeft)}
        </p>
      </div>
      <button type="button" className="btn" data-close onClick={() => openApprovalDialog(approval)}>
        Review
      </button>
    </li>
  )
}

function FixRows({ cluster, fixes, unlistedCount }: ProposedFixes) {
  const clusterName = useClusterStore((state) => state.clusters[cluster]?.header.name ?? cluster)
  return (
    <>
      {fixes.map((fix) => (
        <FixRow key={fix.incidentId} clusterName={clusterName} fix={fix} />
      ))}
      {unlistedCount > 0 && (
        <li className="approval-row">
          <Link className="link" to={scopedPath(cluster, 'problems')}>
            {unlistedCount} more in {clusterName}
          </Link>
        </li>
      )}
    </>
  )
}

function FixRow({ clusterName, fix }: { readonly clusterName: string; readonly fix: PendingFix }) {
  const review = useMutation({
    mutationFn: async () => getApproval((await planFix(fix.incidentId)).approvalId),
    onSuccess: openApprovalDialog,
  })
  return (
    <li className="approval-row">
      <div>
        <p>{fix.action}</p>
        <p className="dim">
          Proposed fix · {clusterName} · {fix.problem}
        </p>
        <ErrorMessage error={review.error} />
      </div>
      <button type="button" className="btn" disabled={review.isPending} onClick={() => review.mutate()}>
        {review.isPending ? 'Planning…' : 'Review fix'}
      </button>
    </li>
  )
}
