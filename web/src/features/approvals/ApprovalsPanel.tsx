import type { ApprovalView, PendingFix } from '../../contract/rest.gen.ts'
import { reviewFix } from '../incidents/useOpenIncidents.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatActor } from './formatActor.ts'
import { formatDuration } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { openApprovalDialog } from '../actions/store.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterStore } from '../clusters/store.ts'
import { selectOpenApprovals, useGateStore } from './store.ts'
import { type ProposedFixes, proposedFixes, useHealthStore } from '../clusters/healthStore.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Loading, Notice } from '../../components/Notice.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import './approvals-panel.css'

/** Calls and proposed fixes that await approval. */
export default function ApprovalsPanel() {
  const waiting = useGateStore((gate) => gate.pendingApprovals)
  const trouble = useGateStore((gate) => gate.error)
  const health = useHealthStore()
  const now = useClockStore((state) => state.now)
  if (trouble !== null) {
    return (
      <Notice title="Approvals could not be read" tone="bad">
        <p>{trouble}</p>
      </Notice>
    )
  }
  if (waiting === null) {
    return <Loading subject="approvals" lines={2} />
  }
  const list = selectOpenApprovals(waiting, now)
  const proposed = proposedFixes(health.all, list)
  if (list.length === 0 && proposed.length === 0) {
    if (health.failed) {
      return <p className="approvals-none">Proposed fixes could not be loaded.</p>
    }
    return <p className="approvals-none">Nothing waits for you.</p>
  }
  return (
    <ul className="approvals">
      {list.map((approval) => (
        <Row key={approval.id} approval={approval} now={now} />
      ))}
      {proposed.map((group) => (
        <FixRows key={group.cluster} {...group} />
      ))}
    </ul>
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
        <li className="approval">
          <a className="approval-about" href={buildPath('c', cluster, 'incidents')}>
            {unlistedCount} more in {clusterName}
          </a>
        </li>
      )}
    </>
  )
}

function FixRow({ clusterName, fix }: { clusterName: string; fix: PendingFix }) {
  const { busy, refusal, run } = useOrder()
  return (
    <li className="approval">
      <StatusIcon shape="triangle" tone="warn" label="proposed fix" />
      <span className="approval-words">{fix.action}</span>
      <div className="approval-about">
        Proposed fix · {clusterName} · {fix.problem}
        <ErrorMessage error={refusal} />
      </div>
      <button
        type="button"
        className="btn"
        disabled={busy}
        onClick={() => void run(() => reviewFix(fix.incidentId))}
      >
        {busy ? 'Planning…' : 'Review fix'}
      </button>
    </li>
  )
}

const Row = ({ approval, now }: { approval: ApprovalView; now: number }) => {
  const { plan, person, actor, channel, tier, expiresAt } = approval
  const left = Math.max(0, Math.ceil((Date.parse(expiresAt) - now) / 1_000))
  return (
    <li className="approval" data-tier={tier}>
      <StatusIcon shape="triangle" tone={tier === 'orange' ? 'bad' : 'warn'} label={tier} />
      <span className="approval-words">{plan.summary}</span>
      <span className="approval-about">
        {person ?? formatActor(actor)} · {channel} · {tier} · {formatDuration(left)} left
      </span>
      <button type="button" className="btn" onClick={() => openApprovalDialog(approval)}>
        Decide
      </button>
    </li>
  )
}
