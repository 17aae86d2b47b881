import { useEffect } from 'react'
import { getApproval as read } from '../actions/api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { ApprovalView, ToolCallResponse } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useRunStatus } from '../actions/useRunStatus.ts'
import { describeRequest, formatActor } from './formatActor.ts'
import { formatDuration, formatTimestamp } from '../../lib/format.ts'
import { formatProgress, parseRunReport } from '../actions/runReport.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { formatToolName } from '../tools/formatTool.ts'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { TierBadge } from '../actions/TierBadge.tsx'
import { openApprovalDialog, useToolRunStore } from '../actions/store.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useGateStore } from './store.ts'
import { NotFound } from '../../components/NotFound.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import '../actions/actions.css'
import './approval-page.css'

/** Where a link from elsewhere leads, such as from the client of a model: one call that waits, or waited. */
export default function ApprovalPage({ params }: PageProps) {
  const id = params.id ?? ''
  const asked = useAnswer(`approval ${id}`, () => read(id))
  const waiting = useGateStore((gate) => gate.pendingApprovals)
  const { reload } = asked
  // Whatever is decided anywhere changes who waits.
  useEffect(() => {
    if (waiting !== null) {
      reload()
    }
  }, [waiting, reload])
  useDocumentTitle(asked.value && formatToolName(asked.value.tool), 'Approval')
  if (asked.refusal?.status === 404) {
    return (
      <NotFound subject="approval" href="/">
        <p>Nothing was ever asked under this address, or it was long ago.</p>
      </NotFound>
    )
  }
  return (
    <article className="approval-page panel">
      <QueryBoundary subject="what waits" query={asked}>
        {(approval) => <One approval={approval} />}
      </QueryBoundary>
    </article>
  )
}

const ended: Readonly<Record<Exclude<ApprovalView['state'], 'requested'>, string>> = {
  approved: 'It was approved',
  // It is used up as soon as its run begins, which may fail.
  consumed: 'It was approved',
  denied: 'It was denied',
  expired: 'Its time to be approved is over; nothing was done.',
  unknown: 'It was approved and begun',
}

function One({ approval }: { approval: ApprovalView }) {
  const { state, plan, tool, tier, actor, person, channel, why, expiresAt } = approval
  const left = useClockStore(({ now }) => Math.ceil((Date.parse(expiresAt) - now) / 1_000))
  const question = useToolRunStore((acts) => acts.dialog)
  const over = state === 'requested' && left <= 0 ? 'expired' : state
  return (
    <>
      <h1>
        {formatToolName(tool)} <TierBadge tier={tier} />
      </h1>
      <p>
        <b>{person ?? formatActor(actor)}</b> {describeRequest(channel)}. {why}
      </p>
      <PlanDetails plan={plan} />
      {over === 'requested' ? (
        <p className="approval-way">
          <button
            type="button"
            className="btn btn-strong"
            disabled={question !== null}
            onClick={() => openApprovalDialog(approval)}
          >
            Decide
          </button>
          <span className="mono">{formatDuration(left)} left</span>
        </p>
      ) : (
        <p role="status">
          <Ending approval={approval} over={over} />
        </p>
      )}
    </>
  )
}

function Ending({ approval, over }: { approval: ApprovalView; over: keyof typeof ended }) {
  const { decidedBy, decidedAt, reason, run } = approval
  if (over === 'expired') {
    return ended.expired
  }
  return (
    <>
      {ended[over]}
      {decidedBy && ` by ${decidedBy}`}
      {decidedAt && `, ${formatTimestamp(decidedAt)}`}.{reason && ` The reason: ${reason}`}{' '}
      {run !== null ? <Run auditId={run} /> : over === 'unknown' && 'How it ended is not known.'}
    </>
  )
}

/** What became of it once it was approved. */
function Run({ auditId }: { auditId: string }) {
  const { value, refusal } = useRunStatus(auditId)
  if (refusal?.status === 404) {
    return 'What became of it is not known here any more.'
  }
  if (value === null) {
    return refusal ? `How it went could not be read: ${refusal.words}` : null
  }
  return saying(value)
}

function saying({ outcome, why, progress, result }: ToolCallResponse): string {
  const tell = (words: string, more: string | null) => (more ? `${words}: ${more}` : `${words}.`)
  switch (outcome) {
    case 'completed':
      return ['It was done.', parseRunReport(result).summary].filter(Boolean).join(' ')
    case 'failed':
      return tell('It failed', why)
    case 'running':
      return tell('It is under way', progress && formatProgress(progress))
    default:
      return tell('How it ended is not known', why)
  }
}
