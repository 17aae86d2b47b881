import { Link } from '@tanstack/react-router'
import { CircleAlert, CircleCheck, Hourglass, LoaderCircle, TriangleAlert } from 'lucide-react'
import { type Action, toast } from 'sonner'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { showBrowserNotification } from '../../lib/browserNotifications.ts'
import { splitCommands } from '../../lib/commands.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { formatRequester } from '../safety/formatActor.ts'
import { type ApprovalView, useGateStore } from '../safety/store.ts'
import { formatCompletion, isUnconfirmed } from '../safety/verification.ts'
import { formatRunTitle } from './actionTitles.ts'
import { formatStepOutcome, type GuestStep, type UndoCall } from './runReport.ts'
import { cancelToolRun, runTool } from './runTool.ts'
import { isRunFinished, openApprovalDialog, type ToolRun, useToolRunStore } from './store.ts'
import './tool-toasts.css'

const SHORT_DURATION_MS = 6_000
const LONG_DURATION_MS = 30_000

const outcomeTexts: Readonly<Record<Exclude<ToolRun['outcome'], 'completed'>, string>> = {
  sent: 'Sending request…',
  running: 'Running…',
  failed: 'Failed.',
  refused: 'Refused.',
  unknown: 'The result is unknown.',
  waiting: 'Awaiting approval.',
  planned: '',
}

const isError = ({ outcome }: ToolRun) => outcome === 'failed' || outcome === 'refused'
const isWarning = ({ outcome, hasWarning, verification }: ToolRun) =>
  outcome === 'unknown' || hasWarning || isUnconfirmed(verification)

function getIcon(run: ToolRun) {
  if (isError(run)) {
    return <CircleAlert size={16} className="text-bad" role="img" aria-label="error" />
  }
  if (isWarning(run)) {
    return <TriangleAlert size={16} className="text-warn" role="img" aria-label="warning" />
  }
  if (run.outcome === 'completed') {
    return <CircleCheck size={16} className="text-ok" role="img" aria-label="done" />
  }
  if (run.outcome === 'waiting') {
    return <Hourglass size={16} role="img" aria-label="waiting" />
  }
  return <LoaderCircle size={16} className="run-spinner" role="img" aria-label="running" />
}

function getCancelAction(run: ToolRun): Action | undefined {
  if (run.outcome !== 'running' || run.auditId === null) {
    return undefined
  }
  return {
    label: 'Cancel',
    onClick: (event) => {
      event.preventDefault()
      void cancelToolRun(run)
    },
  }
}

const hasSafetySnapshot = (run: ToolRun) =>
  isRunFinished(run) && run.snapshot !== null && Boolean(run.args.guest)

function getDuration(run: ToolRun): number {
  if (!isRunFinished(run) || hasSafetySnapshot(run)) {
    return Number.POSITIVE_INFINITY
  }
  return isError(run) || isWarning(run) || run.message || run.undo ? LONG_DURATION_MS : SHORT_DURATION_MS
}

function formatStep({ vmid, name, outcome, target, told: message }: GuestStep): string {
  const text = `${name} (${vmid}): ${formatStepOutcome(outcome)}`
  if (outcome === 'done') {
    return target ? `${text}, now on ${target}` : text
  }
  return message ? `${text}: ${message}` : text
}

function SnapshotOffer({ run }: { readonly run: ToolRun }) {
  const { guest, cluster } = run.args
  const start = (title: string, tool: string, confirmLabel: string) =>
    void runTool({ title, tool, confirmLabel, args: { guest, cluster, name: run.snapshot } })
  return (
    <div className="run-snapshot">
      <p>Safety snapshot {run.snapshot} uses storage until you delete it.</p>
      <div className="inline">
        <button
          type="button"
          className="btn btn-small"
          onClick={() => start(`Delete snapshot ${run.snapshot}`, 'delete_snapshot', 'Delete snapshot')}
        >
          Delete snapshot
        </button>
        <button
          type="button"
          className="btn btn-small"
          onClick={() => start(`Roll back to snapshot ${run.snapshot}`, 'rollback_snapshot', 'Roll back')}
        >
          Undo change
        </button>
      </div>
    </div>
  )
}

function UndoOffer({ undo }: { readonly undo: UndoCall }) {
  const request = { ...undo, title: 'Restore the previous settings', confirmLabel: 'Restore settings' }
  return (
    <div className="run-snapshot">
      <div className="inline">
        <button type="button" className="btn btn-small" onClick={() => void runTool(request)}>
          Undo change
        </button>
      </div>
    </div>
  )
}

function RunDetails({ run }: { readonly run: ToolRun }) {
  const { outcome, auditId, message, steps, verification } = run
  const outcomeText = outcome === 'completed' ? formatCompletion(verification) : outcomeTexts[outcome]
  const isAdmin = useHasRole('admin')
  const { text, commands } = splitCommands(message ?? '')
  return (
    <>
      <span>{[outcomeText, text].filter(Boolean).join(' ')}</span>
      <CommandSnippet commands={commands} />
      {steps.length > 0 && (
        // Sonner measures a toast only when the toast is updated.
        <details className="run-steps" onToggle={() => showRun(run)}>
          <summary>Results by guest</summary>
          <ul>
            {steps.map((step) => (
              <li key={step.vmid}>{formatStep(step)}</li>
            ))}
          </ul>
        </details>
      )}
      {hasSafetySnapshot(run) && <SnapshotOffer run={run} />}
      {run.undo && <UndoOffer undo={run.undo} />}
      {isAdmin && auditId !== null && isRunFinished(run) && (
        <Link className="link run-audit-link" to={buildPath('audit', auditId)}>
          View in audit log
        </Link>
      )}
    </>
  )
}

function showRun(run: ToolRun): void {
  // The past tense would claim the change.
  const isInDoubt = run.outcome === 'completed' && isUnconfirmed(run.verification)
  toast(isInDoubt ? run.title : formatRunTitle(run.title, run.outcome), {
    id: run.id,
    description: <RunDetails run={run} />,
    duration: getDuration(run),
    closeButton: true,
    icon: getIcon(run),
    className: isError(run) ? 'toast-error' : 'toast-act',
    action: getCancelAction(run),
  })
}

/** Withdraws the offer to delete a safety snapshot once that snapshot has been deleted. */
function dismissSnapshotOffer({ tool, outcome, args }: ToolRun, runs: Iterable<ToolRun>): void {
  if (tool !== 'delete_snapshot' || outcome !== 'completed') {
    return
  }
  for (const { id, snapshot } of runs) {
    if (snapshot === args.name) {
      toast.dismiss(id)
    }
  }
}

function showApproval(approval: ApprovalView): void {
  const { id, plan } = approval
  const title = `Approval needed: ${plan.summary}`
  const description = formatRequester(approval)
  toast(title, {
    id: `approval ${id}`,
    description,
    duration: Number.POSITIVE_INFINITY,
    icon: <TriangleAlert size={16} className="text-warn" />,
    className: 'toast-act',
    action: { label: 'Review', onClick: () => openApprovalDialog(approval) },
  })
  showBrowserNotification(title, description, `approval ${id}`, buildPath('approvals', id))
}

/** Shows a toast for each new approval, and dismisses those of approvals that are no longer pending. */
function syncApprovalToasts(pending: readonly ApprovalView[], shownIds: Set<string>): void {
  const { dialog } = useToolRunStore.getState()
  const openId = dialog?.kind === 'approval' ? dialog.approval.id : null
  const pendingIds = new Set(pending.map(({ id }) => id))
  for (const id of shownIds) {
    if (!pendingIds.has(id)) {
      shownIds.delete(id)
      toast.dismiss(`approval ${id}`)
    }
  }
  for (const approval of pending) {
    if (!shownIds.has(approval.id) && approval.id !== openId) {
      showApproval(approval)
    }
    shownIds.add(approval.id)
  }
}

/** Shows toasts for runs and pending approvals. Returns a function that unsubscribes. */
export function subscribeToolToasts(): () => void {
  const shownIds = new Set<string>()
  const unsubscribeRuns = useToolRunStore.subscribe(({ runs, dialog }, previous) => {
    for (const [id, run] of runs) {
      if (previous.runs.get(id) !== run) {
        showRun(run)
        dismissSnapshotOffer(run, runs.values())
      }
    }
    if (dialog?.kind === 'approval') {
      toast.dismiss(`approval ${dialog.approval.id}`)
    }
  })
  const unsubscribeGate = useGateStore.subscribe(({ pendingApprovals }) =>
    syncApprovalToasts(pendingApprovals ?? [], shownIds),
  )
  return () => {
    unsubscribeRuns()
    unsubscribeGate()
  }
}
