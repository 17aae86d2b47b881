import { Link } from '@tanstack/react-router'
import { Ban, CircleAlert, CircleCheck, Hourglass, LoaderCircle, TriangleAlert } from 'lucide-react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { jobPath } from '../../../lib/routing/paths.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'
import { formatStepOutcome, type GuestStep } from '../../actions/runs/runReport.ts'
import { cancelToolRun, runTool } from '../../actions/runs/runTool.ts'
import {
  isRunFailure,
  isRunFinished,
  openApprovalDialog,
  removeToolRuns,
  type ToolRun,
  useToolRunStore,
} from '../../actions/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { useGateStore } from '../../safety/store.ts'
import { isUnconfirmed } from '../../safety/verification.ts'
import { formatHeadline, formatStatus, isRolledBack } from './runText.ts'
import { TrayEntry } from './TrayEntry.tsx'

interface Props {
  readonly run: ToolRun
  readonly hidden: boolean
  /** The tray is open, so there is room for details. */
  readonly isOpen: boolean
  readonly onShowLog: (run: ToolRun) => void
}

function getIcon(run: ToolRun) {
  if (run.isCancelled) {
    return <Ban size={16} role="img" aria-label="cancelled" />
  }
  if ((run.outcome === 'failed' && !isRolledBack(run)) || run.outcome === 'refused') {
    return <CircleAlert size={16} className="text-bad" role="img" aria-label="error" />
  }
  if (run.outcome === 'unknown' || run.hasWarning || isUnconfirmed(run.verification)) {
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

function formatStep({ vmid, name, outcome, target, detail: message }: GuestStep): string {
  const text = `${name} (${vmid}): ${formatStepOutcome(outcome)}`
  if (outcome === 'done') {
    return target ? `${text}, now on ${target}` : text
  }
  return message ? `${text}: ${message}` : text
}

const EntryButton = ({ label, onClick }: { readonly label: string; readonly onClick: () => unknown }) => (
  <button type="button" className="btn btn-small" onClick={() => void onClick()}>
    {label}
  </button>
)

function SnapshotOffer({ run }: { readonly run: ToolRun }) {
  const { guest, cluster } = run.args
  const isDeleted = useToolRunStore(({ runs }) =>
    [...runs.values()].some(
      ({ tool, outcome, args }) =>
        tool === 'delete_snapshot' && outcome === 'completed' && args.name === run.snapshot,
    ),
  )
  const start = (title: string, tool: string, confirmLabel: string) =>
    runTool({ title, tool, confirmLabel, args: { guest, cluster, name: run.snapshot } })
  if (isDeleted) {
    return null
  }
  return (
    <div className="inline">
      <span>Safety snapshot {run.snapshot} uses storage.</span>
      <EntryButton
        label="Delete snapshot"
        onClick={() => start(`Delete snapshot ${run.snapshot}`, 'delete_snapshot', 'Delete snapshot')}
      />
      <EntryButton
        label="Roll back"
        onClick={() => start(`Roll back to snapshot ${run.snapshot}`, 'rollback_snapshot', 'Roll back')}
      />
    </div>
  )
}

function RunDetails({ run, onShowLog }: Pick<Props, 'run' | 'onShowLog'>) {
  const isAdmin = useHasRole('admin')
  const { steps, upid, auditId } = run
  return (
    <>
      {steps.length > 0 && (
        <ul aria-label="Results by guest">
          {steps.map((step) => (
            <li key={step.vmid}>{formatStep(step)}</li>
          ))}
        </ul>
      )}
      <div className="inline">
        {upid && <EntryButton label="Show log" onClick={() => onShowLog(run)} />}
        {isAdmin && auditId !== null && isRunFinished(run) && (
          <Link className="link" to={buildPath('audit', auditId)}>
            View in audit log
          </Link>
        )}
      </div>
    </>
  )
}

function RunButtons({ run }: { readonly run: ToolRun }) {
  const { tool, outcome, auditId } = run
  if (auditId === null) {
    return null
  }
  const cancelButton = outcome === 'running' && (
    <EntryButton label="Cancel" onClick={() => cancelToolRun(run)} />
  )
  // Until the job starts, the audit ID is that of its request.
  if (tool !== JOB_TOOL || outcome === 'waiting' || outcome === 'refused') {
    return cancelButton
  }
  return (
    <>
      <Link className="btn btn-small" to={jobPath(auditId)}>
        View report
      </Link>
      {cancelButton && <span className="tray-secondary">{cancelButton}</span>}
    </>
  )
}

export function RunEntry({ run, hidden, isOpen, onShowLog }: Props) {
  const { outcome, share, undo, retry, commands = [] } = run
  const approval = useGateStore(({ pendingApprovals }) =>
    pendingApprovals?.find(({ id }) => outcome === 'waiting' && id === run.approvalId),
  )
  const isUndone = useToolRunStore(({ runs }) =>
    [...runs.values()].some((later) => later.args.undo_of === run.auditId && later.outcome === 'completed'),
  )
  const headline = formatHeadline(run)
  const hasSnapshot = isRunFinished(run) && run.snapshot !== null && Boolean(run.args.guest)
  return (
    <TrayEntry
      kind="task"
      icon={getIcon(run)}
      title={headline}
      status={formatStatus(run)}
      hidden={hidden}
      figure={
        outcome === 'running' &&
        typeof share === 'number' && (
          <progress className="tray-progress" aria-label="Progress" value={share} />
        )
      }
      buttons={
        <>
          <RunButtons run={run} />
          {approval && <EntryButton label="Review" onClick={() => openApprovalDialog(approval)} />}
          {retry && (
            <EntryButton
              label="Try again"
              onClick={() => {
                removeToolRuns(({ id }) => id === run.id)
                return runTool(retry)
              }}
            />
          )}
          {undo && !isUndone && (
            <span className="tray-secondary">
              <EntryButton
                label="Undo change"
                onClick={() =>
                  runTool({ ...undo, title: `Undo “${run.title}”`, confirmLabel: 'Undo change' })
                }
              />
            </span>
          )}
        </>
      }
      onDismiss={isRunFinished(run) ? () => removeToolRuns(({ id }) => id === run.id) : undefined}
    >
      {(isOpen || hasSnapshot || isRolledBack(run) || (isRunFailure(run) && commands.length > 0)) && (
        <>
          {isRolledBack(run) && (
            <Details>
              <p>{run.message}</p>
            </Details>
          )}
          <CommandSnippet commands={commands} />
          {hasSnapshot && <SnapshotOffer run={run} />}
          {isOpen && <RunDetails run={run} onShowLog={onShowLog} />}
        </>
      )}
    </TrayEntry>
  )
}
