import { Link } from '@tanstack/react-router'
import { lazy, Suspense } from 'react'
import { StatusIcon, type StatusShape, type StatusTone } from '../../../components/status/StatusIcon.tsx'
import type { ChatToolLine } from '../../../contract/rest.gen.ts'
import { formatElapsed } from '../../../lib/format.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { FileConsentChoice, isFileConsent } from '../../actions/FileConsentChoice.tsx'
import { formatToolArguments, formatToolName } from '../../actions/formatTool.ts'
import { isGuestChange } from '../../actions/guestChangeTools.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'
import { RenewalNotice } from '../../actions/PlanChangeNotice.tsx'
import { isLongPlan, PlanDetails } from '../../actions/PlanDetails.tsx'
import { AllowChangesButton } from '../../actions/permissions/AllowChangesButton.tsx'
import { openApprovalDialog } from '../../actions/store.ts'
import { TierBadge } from '../../actions/TierBadge.tsx'
import { RUN_RESULTS } from '../../safety/runResults.ts'
import { isUpdateCheck, VERIFICATION_LABELS } from '../../safety/verification.ts'
import { JobReportLink } from './JobReportLink.tsx'
import { RunProgress } from './RunProgress.tsx'
import { type ApprovalStatus, useApprovalStatus } from './useApprovalStatus.ts'
import './tool-card.css'

const RunChange = lazy(() => import('../../changes/inside/RunChange.tsx'))
const ToolChart = lazy(() => import('./ToolChart.tsx'))
const ToolCameraView = lazy(() => import('./ToolCameraView.tsx'))

const CAMERA_TOOLS = ['get_camera_snapshot', 'analyze_camera_snapshot', 'show_live_feed']

type StatusDisplay = readonly [label: string, shape: StatusShape, tone: StatusTone]

const callStatuses: Readonly<Record<string, StatusDisplay>> = {
  completed: ['Done', 'disc', 'good'],
  failed: ['Failed', 'cross', 'bad'],
  refused: ['Refused', 'cross', 'warn'],
  awaitingApproval: ['Awaiting approval', 'bars', 'warn'],
  running: ['Running', 'spin', 'info'],
  unknown: ['Result unknown', 'question', 'warn'],
}

const resultStatuses: Readonly<Record<string, StatusDisplay>> = {
  partlyDone: [RUN_RESULTS.partlyDone.label, 'cross', 'warn'],
  nothingToDo: [RUN_RESULTS.nothingToDo.label, 'ring', 'off'],
  undone: ['Rolled back', 'cross', 'warn'],
}

const verificationStatuses: Readonly<Record<keyof typeof VERIFICATION_LABELS, StatusDisplay>> = {
  verified: [VERIFICATION_LABELS.verified, 'disc', 'good'],
  notConfirmed: [VERIFICATION_LABELS.notConfirmed, 'question', 'warn'],
  unverifiable: [VERIFICATION_LABELS.unverifiable, 'ring', 'off'],
}

const approvalStatuses: Readonly<Record<NonNullable<ApprovalStatus['state']>, StatusDisplay>> = {
  requested: ['Awaiting approval', 'bars', 'warn'],
  approved: ['Approved', 'disc', 'good'],
  // An approval is consumed as soon as its run starts.
  consumed: ['Approved', 'disc', 'good'],
  denied: ['Denied', 'cross', 'warn'],
  expired: ['Expired', 'ring', 'off'],
  unknown: ['Approved, result unknown', 'question', 'warn'],
  gone: ['No longer pending', 'ring', 'off'],
}

function getStatusDisplay(
  { name, status, verdict, verification, result }: ChatToolLine,
  { state }: ApprovalStatus,
): StatusDisplay {
  if (verdict === 'SKIPPED') {
    return ['Skipped', 'ring', 'off']
  }
  if (verdict === 'WITHDRAWN' || verdict === 'REPLACED') {
    return ['Withdrawn', 'ring', 'off']
  }
  if (state !== null) {
    return approvalStatuses[state]
  }
  if (status === 'completed' && verification && !isUpdateCheck(name)) {
    return verificationStatuses[verification]
  }
  return resultStatuses[result ?? ''] ?? callStatuses[status ?? ''] ?? ['Started', 'spin', 'info']
}

// The yellow tier's label says that a call runs immediately, which is wrong for one that asks.
// The labels of red and orange ask for a decision, which is wrong once it is made.
function showsTier({ tier, status, approvalId }: ChatToolLine): boolean {
  if (tier === 'red' || tier === 'orange') {
    return status === 'awaitingApproval'
  }
  return tier !== 'green' && (tier !== 'yellow' || approvalId === null)
}

interface Props {
  readonly tool: ChatToolLine
  readonly progress: string | null
}

/** A tool call with its arguments, status, result and pending approval. */
export function ToolCard({ tool, progress }: Props) {
  const { name, args, tier, status, isError, summary, verdict, milliseconds, auditId } = tool
  const approvalId = status === 'awaitingApproval' ? tool.approvalId : null
  const approvalStatus = useApprovalStatus(approvalId)
  const [label, shape, tone] = getStatusDisplay(tool, approvalStatus)
  const needsPassphrase = approvalStatus.approval?.keywordRequired ?? verdict === 'NEEDS_FACTOR'
  const run = status === 'awaitingApproval' ? approvalStatus.run : auditId
  return (
    <li data-error={isError}>
      <details>
        <summary>
          <StatusIcon shape={shape} tone={tone} />
          <b>{formatToolName(name)}</b>
          {tier !== null && showsTier(tool) && <TierBadge tier={tier} needsPassphrase={needsPassphrase} />}
          <span className="chat-tool-arguments truncate">{formatToolArguments(name, args)}</span>
          <span className="chat-tool-status">{status === null ? (progress ?? label) : label}</span>
          {milliseconds !== null && status !== 'running' && (
            <span className="chat-tool-duration dim">{formatElapsed(milliseconds)}</span>
          )}
        </summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
        <pre tabIndex={0}>{JSON.stringify(args, null, 1)}</pre>
        {isError && verdict !== null && <p className="mono">{verdict}</p>}
        {summary !== null && <p>{summary}</p>}
      </details>
      {status === 'completed' && (
        <Suspense fallback={null}>
          {name === 'get_metrics_history' && <ToolChart args={args} />}
          {CAMERA_TOOLS.includes(name) && <ToolCameraView tool={tool} />}
          {name === 'open_url' && <ExternalLink args={args} />}
        </Suspense>
      )}
      {status === 'running' && auditId && <RunProgress auditId={auditId} action={formatToolName(name)} />}
      {isGuestChange(name) && run && (
        <Suspense fallback={null}>
          <RunChange auditId={run} isActive={status === 'running'} />
        </Suspense>
      )}
      <RefusalOffer tool={tool} />
      <ApprovalRows tool={tool} status={approvalStatus} />
    </li>
  )
}

const RefusalOffer = ({ tool: { cause, args } }: { readonly tool: ChatToolLine }) =>
  cause === 'settingFamilyOff' && (
    <p className="chat-tool-row">
      <AllowChangesButton cluster={(args as { cluster?: unknown } | null)?.cluster} />
    </p>
  )

/** Shows the full URL, so that the user can check it before following it. */
function ExternalLink({ args }: { readonly args: unknown }) {
  const url = String((args as { url?: unknown } | null)?.url)
  if (!url.startsWith('https://')) {
    return null
  }
  return (
    <p className="chat-tool-row">
      <a className="link" href={url} target="_blank" rel="noopener noreferrer">
        {url}
      </a>
    </p>
  )
}

function ApprovalRows({ tool, status }: { readonly tool: ChatToolLine; readonly status: ApprovalStatus }) {
  const { approvalId } = tool
  if (approvalId === null) {
    return null
  }
  const isAwaiting = tool.status === 'awaitingApproval'
  if (tool.name === JOB_TOOL && (!isAwaiting || status.run !== null)) {
    return <JobReportLink approvalId={approvalId} />
  }
  if (isAwaiting && status.approval && isFileConsent(status.approval)) {
    return (
      <div className="chat-tool-row">
        <FileConsentChoice approval={status.approval} />
      </div>
    )
  }
  return (
    isAwaiting && (
      <>
        {status.approval && <RenewalNotice approval={status.approval} />}
        {status.approval && isLongPlan(status.approval.plan) && (
          <PlanDetails plan={status.approval.plan} needsPassphrase={status.approval.keywordRequired} />
        )}
        <ApprovalRow id={approvalId} {...status} />
      </>
    )
  )
}

const ApprovalRow = ({ id, approval, state }: ApprovalStatus & { readonly id: string }) => (
  <p className="chat-tool-row">
    {approval && (
      <>
        {!isLongPlan(approval.plan) && approval.plan.summary}{' '}
        <button type="button" className="btn btn-strong" onClick={() => openApprovalDialog(approval)}>
          Review request
        </button>{' '}
      </>
    )}
    {state !== 'gone' && (
      <Link className="link" to={buildPath('approvals', id)}>
        {state === null || state === 'requested' ? 'View plan' : 'View result'}
      </Link>
    )}
  </p>
)
