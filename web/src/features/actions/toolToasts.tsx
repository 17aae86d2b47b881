import { type Action, toast } from 'sonner'
import { runTool, cancelToolRun } from './runTool.ts'
import { describeRequest, formatActor } from '../approvals/formatActor.ts'
import { splitCommands } from '../../lib/commands.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { type ToolRun, openApprovalDialog, isRunFinished, useToolRunStore } from './store.ts'
import { type ApprovalView, useGateStore } from '../approvals/store.ts'
import { showBrowserNotification } from '../../lib/browserNotifications.ts'
import { useHasRole } from '../auth/store.ts'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'

const words: Readonly<Record<ToolRun['outcome'], string>> = {
  sent: 'Asked for…',
  running: 'Under way…',
  completed: 'Done.',
  failed: 'It failed.',
  refused: 'It was refused.',
  unknown: 'Whether it was done is not known.',
  waiting: 'It waits to be approved.',
  planned: '',
}

const severities: Partial<Record<ToolRun['outcome'], 'error' | 'warning'>> = {
  failed: 'error',
  refused: 'error',
  unknown: 'warning',
}

const severityOf = ({ outcome, hasWarning: caution }: ToolRun) => severities[outcome] ?? (caution ? 'warning' : undefined)

const face = (act: ToolRun) => {
  const severity = severityOf(act)
  if (severity) {
    return <StatusIcon {...statusAppearance(severity)} label={severity} />
  }
  return act.outcome === 'completed' ? (
    <StatusIcon shape="disc" tone="good" label="done" />
  ) : (
    <StatusIcon shape="spin" tone="info" label="under way" />
  )
}

const buttonOf = (started: ToolRun): Action | undefined => {
  const { outcome, auditId, undo } = started
  if (undo) {
    return { label: 'Undo', onClick: () => void runTool(undo) }
  }
  if (outcome !== 'running' || auditId === null) {
    return undefined
  }
  return {
    label: 'Cancel',
    onClick: (event) => {
      event.preventDefault()
      void cancelToolRun(started)
    },
  }
}

/** What became of it in words, and of each guest where there were many; whoever may read the audit is led there. */
function Became({ act }: { act: ToolRun }) {
  const { outcome, auditId, message: why, steps } = act
  const reads = useHasRole('admin') && auditId !== null && isRunFinished(act)
  const { text, commands } = splitCommands(why ?? '')
  return (
    <>
      {[words[outcome], text].filter(Boolean).join(' ')}
      <CommandSnippet lines={commands} />
      {steps.length > 0 && (
        // A toast keeps the height that it had when it was last told.
        <details className="toast-steps" onToggle={() => show(act)}>
          <summary>Each guest</summary>
          <ul>
            {steps.map(({ vmid, name, outcome: how, target, told }) => (
              <li key={vmid}>
                {name} ({vmid}): {how}
                {how === 'done' ? target && `, now on ${target}` : told && `: ${told}`}
              </li>
            ))}
          </ul>
        </details>
      )}
      {reads && (
        <a className="toast-audit" href={buildPath('audit', auditId)}>
          In the audit
        </a>
      )}
    </>
  )
}

function show(act: ToolRun): void {
  const severity = severityOf(act)
  const stays = severity || act.undo || act.message
  toast(act.title, {
    id: act.id,
    description: <Became act={act} />,
    duration: isRunFinished(act) ? (stays ? 30_000 : 6_000) : Number.POSITIVE_INFINITY,
    icon: face(act),
    className: severity === 'error' ? 'toast-error' : 'toast-act',
    action: buttonOf(act),
  })
}

function showWaiting(approval: ApprovalView): void {
  const { id, plan, person, actor, channel } = approval
  const about = `${person ?? formatActor(actor)} ${describeRequest(channel)}`
  toast(plan.summary, {
    id: `approval ${id}`,
    description: about,
    duration: Number.POSITIVE_INFINITY,
    icon: <StatusIcon shape="triangle" tone="warn" label="approval needed" />,
    className: 'toast-act',
    action: { label: 'Decide', onClick: () => openApprovalDialog(approval) },
  })
  showBrowserNotification(`Approval needed: ${plan.summary}`, about, `approval ${id}`, `/approvals/${id}`)
}

/** Shows who has come to wait, and takes away who waits no longer. */
function tellWaiting(waiting: readonly ApprovalView[], told: Set<string>): void {
  const { dialog: question } = useToolRunStore.getState()
  const asked = question?.kind === 'approval' ? question.approval.id : null
  const ids = new Set(waiting.map(({ id }) => id))
  for (const id of told) {
    if (!ids.has(id) && told.delete(id)) {
      toast.dismiss(`approval ${id}`)
    }
  }
  for (const approval of waiting) {
    if (!told.has(approval.id) && approval.id !== asked) {
      showWaiting(approval)
    }
    told.add(approval.id)
  }
}

/** Tells what became of what a person asked for, and who waits for one; returns what ends it. */
export function subscribeToolToasts(): () => void {
  const told = new Set<string>()
  const acts = useToolRunStore.subscribe(({ runs: all, dialog: question }, before) => {
    for (const [id, act] of all) {
      if (before.runs.get(id) !== act) {
        show(act)
      }
    }
    // What is being decided needs no message beside it.
    if (question?.kind === 'approval') {
      toast.dismiss(`approval ${question.approval.id}`)
    }
  })
  const gate = useGateStore.subscribe(({ pendingApprovals: waiting }) => tellWaiting(waiting ?? [], told))
  return () => {
    acts()
    gate()
  }
}
