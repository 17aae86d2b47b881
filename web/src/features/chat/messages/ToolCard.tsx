import { lazy, Suspense } from 'react'
import type { ChatToolLine } from '../../../contract/rest.gen.ts'
import { formatElapsed } from '../../../lib/format.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import { formatToolArguments, formatToolName } from '../../tools/formatTool.ts'
import { TierBadge } from '../../actions/TierBadge.tsx'
import { openApprovalDialog } from '../../actions/store.ts'
import { StatusIcon, type StatusShape, type StatusTone } from '../../../components/StatusIcon.tsx'
import { RunProgress } from './RunProgress.tsx'
import { useApprovalStatus, type ApprovalStatus } from './useApprovalStatus.ts'
import './tool-card.css'

const ToolChart = lazy(() => import('./ToolChart.tsx'))
const ToolPicture = lazy(() => import('./ToolCameraView.tsx'))
const PICTURES = ['get_camera_snapshot', 'analyze_camera_snapshot', 'show_live_feed']

const HOW: Readonly<Record<string, readonly [string, StatusShape, StatusTone]>> = {
  completed: ['done', 'disc', 'good'],
  failed: ['failed', 'cross', 'bad'],
  refused: ['refused', 'cross', 'warn'],
  awaitingApproval: ['waits for consent', 'bars', 'warn'],
  running: ['running', 'spin', 'info'],
  queued: ['queued', 'ring', 'off'],
  unknown: ['end not known', 'question', 'warn'],
}
const SKIPPED = ['skipped', 'ring', 'off'] as const
const BEGUN = ['begun', 'spin', 'info'] as const
const DECIDED: Readonly<Record<NonNullable<ApprovalStatus['state']>, readonly [string, StatusShape, StatusTone]>> = {
  requested: ['waits for consent', 'bars', 'warn'],
  approved: ['approved', 'disc', 'good'],
  // It is used up as soon as its run begins.
  consumed: ['approved', 'disc', 'good'],
  denied: ['denied', 'cross', 'warn'],
  expired: ['not decided in time', 'ring', 'off'],
  unknown: ['approved, end not known', 'question', 'warn'],
  gone: ['no longer waits', 'ring', 'off'],
}

function getLabel({ status, verdict }: ChatToolLine, { state }: ApprovalStatus): readonly [string, StatusShape, StatusTone] {
  if (verdict === 'SKIPPED') {
    return SKIPPED
  }
  return (state && DECIDED[state]) || (status !== null && HOW[status]) || BEGUN
}

interface Props {
  readonly tool: ChatToolLine
  readonly progress: string | null
}

/** What an answer called: what with, how it ended, how long it took; what waits is decided from here. */
export function ToolCard({ tool, progress }: Props) {
  const { name, args, tier, status, isError, summary, verdict, milliseconds, approvalId, auditId } = tool
  const waits = status === 'awaitingApproval' ? approvalId : null
  const wait = useApprovalStatus(waits)
  const [how, shape, tone] = getLabel(tool, wait)
  const isPending = status === 'running' || status === 'queued'
  return (
    <li data-error={isError}>
      <details>
        <summary>
          <StatusIcon shape={shape} tone={tone} />
          <b>{formatToolName(name)}</b>
          {tier !== null && tier !== 'green' && <TierBadge tier={tier} />}
          <span className="chat-args cut">{formatToolArguments(args)}</span>
          <span className="chat-how">{status === null ? (progress ?? how) : how}</span>
          {milliseconds !== null && !isPending && (
            <span className="chat-took mono dim">{formatElapsed(milliseconds)}</span>
          )}
        </summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
        <pre tabIndex={0}>{JSON.stringify(args, null, 1)}</pre>
        {isError && verdict !== null && <p className="mono">{verdict}</p>}
        {summary !== null && <p>{summary}</p>}
      </details>
      {name === 'get_metrics_history' && status === 'completed' && (
        <Suspense fallback={null}>
          <ToolChart args={args} />
        </Suspense>
      )}
      {PICTURES.includes(name) && status === 'completed' && (
        <Suspense fallback={null}>
          <ToolPicture tool={tool} />
        </Suspense>
      )}
      {name === 'open_url' && status === 'completed' && <Link args={args} />}
      {status === 'running' && auditId && <RunProgress auditId={auditId} action={formatToolName(name)} />}
      {waits !== null && <Waits id={waits} wait={wait} />}
    </li>
  )
}

/** A link that the assistant shows; its whole address is seen before it is followed. */
function Link({ args }: { readonly args: unknown }) {
  const to = String((args as { url?: unknown } | null)?.url)
  if (!to.startsWith('https://')) {
    return null
  }
  return (
    <p className="chat-waits">
      <a className="detail-link" href={to} target="_blank" rel="noopener noreferrer">
        {to}
      </a>
    </p>
  )
}

function Waits({ id, wait: { approval, state } }: { id: string; wait: ApprovalStatus }) {
  return (
    <p className="chat-waits">
      {approval && (
        <>
          {approval.plan.summary}{' '}
          <button type="button" className="btn btn-strong" onClick={() => openApprovalDialog(approval)}>
            Decide
          </button>{' '}
        </>
      )}
      {state !== 'gone' && (
        <a href={buildPath('approvals', id)}>
          {approval ? 'The plan' : state === null ? 'Read the plan and decide' : 'What became of it'}
        </a>
      )}
    </p>
  )
}
