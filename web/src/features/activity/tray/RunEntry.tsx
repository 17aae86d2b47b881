import { Link } from '@tanstack/react-router'
import {
  Ban,
  CircleAlert,
  CircleCheck,
  CircleMinus,
  Hourglass,
  LoaderCircle,
  TriangleAlert,
} from 'lucide-react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { guestChangesPath, jobPath } from '../../../lib/routing/paths.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { isGuestChange } from '../../actions/guestChangeTools.ts'
import { JOB_TOOL } from '../../actions/jobs/jobCall.ts'
import { AllowChangesButton } from '../../actions/permissions/AllowChangesButton.tsx'
import { cancelToolRun, runTool } from '../../actions/runs/runTool.ts'
import { useIsSnapshotGone } from '../../actions/runs/useIsSnapshotGone.ts'
import {
  isRunFailure,
  isRunFinished,
  openApprovalDialog,
  removeToolRuns,
  type ToolRun,
  useToolRunStore,
} from '../../actions/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { formatTargetResult } from '../../safety/runResults.ts'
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
  const result = run.summary?.result
  if (result === 'nothingToDo') {
    return <CircleMinus size={16} role="img" aria-label="nothing to do" />
  }
  const isPartial = result === 'partlyDone' || isRolledBack(run)
  if ((run.outcome === 'failed' && !isPartial) || run.outcome === 'refused') {
    return <CircleAlert size={16} className="text-bad" role="img" aria-label="error" />
  }
  if (isPartial || run.outcome === 'unknown' || run.hasWarning || isUnconfirmed(run.verification)) {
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

const EntryButton = ({ label, onClick }: { readonly label: string; readonly onClick: () => unknown }) => (
  <button type="button" className="btn btn-small" onClick={() => void onClick()}>
    {label}
  </button>
)

function SnapshotOffer({ run }: { readonly run: ToolRun }) {
  const { guest, cluster } = run.args
  const vmid = typeof guest === 'number' && typeof cluster === 'string' ? guest : undefined
  const isDeleted = useIsSnapshotGone(String(cluster), vmid, run.snapshot)
  const start = (title: string, tool: string, confirmLabel: string) =>
    runTool({ title, tool, confirmLabel, args: { guest, cluster, name: run.snapshot } })
  if (isDeleted) {
    return null
  }
  return (
    <div className="inline">
      <span>Restore point: {run.snapshot}</span>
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
  const { upid, auditId } = run
  const targets = run.summary?.targets ?? []
  return (
    <>
      {targets.length > 0 && (
        <ul aria-label="Results by target">
          {targets.map((result) => (
            <li key={result.target}>{formatTargetResult(result)}</li>
          ))}
          {run.summary?.omittedTargets ? <li>{run.summary.omittedTargets} more</li> : null}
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

function getReportLink({ tool, args: { cluster, guest } }: ToolRun, auditId: string) {
  if (tool === JOB_TOOL) {
    return { label: 'View report', path: jobPath(auditId) }
  }
  const hasHistory = isGuestChange(tool) && typeof cluster === 'string' && typeof guest === 'number'
  return hasHistory ? { label: 'View change', path: guestChangesPath(cluster, guest) } : null
}

function RunButtons({ run }: { readonly run: ToolRun }) {
  const { outcome, auditId } = run
  if (auditId === null) {
    return null
  }
  const cancelButton = outcome === 'running' && (
    <EntryButton label="Cancel" onClick={() => cancelToolRun(run)} />
  )
  const report = getReportLink(run, auditId)
  // Until the run starts, the audit ID is that of its request.
  if (!report || outcome === 'waiting' || outcome === 'refused') {
    return cancelButton
  }
  return (
    <>
      <Link className="btn btn-small" to={report.path}>
        {report.label}
      </Link>
      {cancelButton && <span className="tray-secondary">{cancelButton}</span>}
    </>
  )
}

export function RunEntry({ run: storedRun, hidden, isOpen, onShowLog }: Props) {
  const isUndone = useToolRunStore(({ runs }) =>
    [...runs.values()].some(
      (later) => later.args.undo_of === storedRun.auditId && later.outcome === 'completed',
    ),
  )
  const run = isUndone ? { ...storedRun, isUndone } : storedRun
  const { outcome, share, undo, retry, commands = [] } = run
  const approval = useGateStore(({ pendingApprovals }) =>
    pendingApprovals?.find(({ id }) => outcome === 'waiting' && id === run.approvalId),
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
      isRunning={outcome === 'running'}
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
          {run.isFamilyOff && <AllowChangesButton cluster={run.args.cluster} />}
          {retry && (
            <span className={run.isFamilyOff ? 'tray-secondary' : undefined}>
              <EntryButton
                label="Try again"
                onClick={() => {
                  removeToolRuns(({ id }) => id === run.id)
                  return runTool(retry)
                }}
              />
            </span>
          )}
          {undo && !run.isUndone && (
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
