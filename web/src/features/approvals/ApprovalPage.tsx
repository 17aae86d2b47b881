import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useEffect } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { ApprovalView, ToolCallResponse } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { formatTimestamp } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { jobPath } from '../../lib/routing/paths.ts'
import { getApproval } from '../actions/api.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { isGuestChange } from '../actions/guestChangeTools.ts'
import { JOB_TOOL } from '../actions/jobs/jobCall.ts'
import { RenewalNotice } from '../actions/PlanChangeNotice.tsx'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { formatProgress, parseRunReport } from '../actions/runs/runReport.ts'
import { useRunStatus } from '../actions/runs/useRunStatus.ts'
import { openApprovalDialog } from '../actions/store.ts'
import RunChange from '../changes/inside/RunChange.tsx'
import { formatRequester } from '../safety/formatActor.ts'
import { getOwnHeadline, RUN_RESULTS, withHeadline } from '../safety/runResults.ts'
import { useGateStore } from '../safety/store.ts'
import { formatCompletion } from '../safety/verification.ts'
import { ApprovalReason } from './ApprovalReason.tsx'
import { formatExpiry } from './approvalText.ts'
import { useSecondsLeft } from './useSecondsLeft.ts'
import './approvals.css'

/** One approval request, pending or decided. Notifications and MCP clients link here. */
export default function ApprovalPage({ params }: PageProps) {
  const id = params.id ?? ''
  const query = useQuery({ queryKey: ['approval', id], queryFn: () => getApproval(id) })
  const { data, refetch } = query
  // A decision made anywhere changes the list of pending approvals.
  useEffect(
    () =>
      useGateStore.subscribe(({ pendingApprovals }, previous) => {
        if (pendingApprovals !== previous.pendingApprovals) {
          void refetch()
        }
      }),
    [refetch],
  )
  return (
    <Page title={data ? `Approval: ${formatToolName(data.tool)}` : 'Approval'}>
      {describeError(query.error).status === 404 ? (
        <EmptyState title="Approval not found">The link is invalid, or the request has expired.</EmptyState>
      ) : (
        <QueryBoundary subject="the approval" query={query}>
          {(approval) => <ApprovalDetails approval={approval} />}
        </QueryBoundary>
      )}
    </Page>
  )
}

function ApprovalDetails({ approval }: { readonly approval: ApprovalView }) {
  const secondsLeft = useSecondsLeft(approval.expiresAt)
  return (
    <Panel title="Request" className="approval-details">
      <div className="stack">
        <p className="dim">{formatRequester(approval)}</p>
        <ApprovalReason approval={approval} />
        {secondsLeft > 0 && <RenewalNotice approval={approval} />}
        <PlanDetails plan={approval.plan} needsPassphrase={approval.keywordRequired} />
        {approval.state === 'requested' && secondsLeft > 0 ? (
          <p className="inline">
            <button type="button" className="btn btn-strong" onClick={() => openApprovalDialog(approval)}>
              Approve or deny…
            </button>
            <span className="dim">{formatExpiry(secondsLeft)}</span>
          </p>
        ) : (
          <p role="status">
            <Decision approval={approval} />
          </p>
        )}
        {approval.run && isGuestChange(approval.tool) && <ApprovedChange auditId={approval.run} />}
      </div>
    </Panel>
  )
}

function Decision({
  approval: { state, isWithdrawn, decidedBy, decidedAt, reason, run, tool },
}: {
  readonly approval: ApprovalView
}) {
  if (state === 'requested' || state === 'expired') {
    return 'This request expired. Nothing was changed.'
  }
  if (isWithdrawn) {
    return 'This request was withdrawn. Nothing was changed.'
  }
  return (
    <>
      {state === 'denied' ? 'Denied' : 'Approved'}
      {decidedBy && ` by ${decidedBy}`}
      {decidedAt && `, ${formatTimestamp(decidedAt)}`}.{reason && ` Reason: ${reason}`}{' '}
      {run !== null && tool !== JOB_TOOL && <RunResult auditId={run} />}
      {run !== null && tool === JOB_TOOL && (
        <Link className="btn btn-small" to={jobPath(run)}>
          View report
        </Link>
      )}
      {run === null && state === 'unknown' && 'The result is unknown.'}
    </>
  )
}

function ApprovedChange({ auditId }: { readonly auditId: string }) {
  return <RunChange auditId={auditId} isActive={useRunStatus(auditId).data?.outcome === 'running'} />
}

function RunResult({ auditId }: { readonly auditId: string }) {
  const { data, error } = useRunStatus(auditId)
  if (describeError(error).status === 404) {
    return 'The result is no longer available.'
  }
  if (data) {
    return describeRun(data)
  }
  return error && `Cannot load the result: ${describeError(error).message}`
}

function describeRun({ outcome, why, progress, result, verification, summary }: ToolCallResponse): string {
  const reason = why && withHeadline(why, summary)
  const withDetail = (text: string, detail: string | null) => (detail ? `${text}: ${detail}` : `${text}.`)
  const headline = getOwnHeadline(summary)
  const completion = headline && !verification ? `${headline}.` : formatCompletion(verification)
  switch (outcome) {
    case 'completed':
      return [completion, parseRunReport(result).summary].filter(Boolean).join(' ')
    case 'failed':
      return withDetail(summary?.result === 'partlyDone' ? RUN_RESULTS.partlyDone.label : 'Failed', reason)
    case 'running':
      return withDetail('Running', progress && formatProgress(progress))
    default:
      return withDetail('The result is unknown', reason)
  }
}
