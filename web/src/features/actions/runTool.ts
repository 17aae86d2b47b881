import { cancelRun, decideApproval, executeToolCall, planToolCall, getRun, getRuns, setKillSwitch } from './api.ts'
import { ApiError } from '../../lib/http.ts'
import { createBreakGlassSession, deleteBreakGlassSession } from '../settings/safety/api.ts'
import type { ApprovalView, DecisionRequest, ToolCallResponse } from '../../contract/rest.gen.ts'
import { randomId } from '../../lib/randomId.ts'
import { formatDenial } from './denialMessages.ts'
import { formatProgress, parseRunReport } from './runReport.ts'
import { sleep } from '../../lib/sleep.ts'
import { type ToolRun, setActionDialog, openApprovalDialog, setToolRun, useToolRunStore, type ToolRequest } from './store.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { useGateStore } from '../approvals/store.ts'
import { hasRole, useSessionStore } from '../auth/store.ts'
import { refreshGateState } from '../approvals/live.ts'
import { refusalOf } from '../../hooks/useAnswer.ts'

/** Most is done in a moment; what is not can be asked for at leisure. */
const FIRST_PAUSE = 250
const PAUSE = 1_000
const never = new AbortController().signal

const begin = ({ title, tool, args }: ToolRequest): ToolRun => ({
  id: randomId(),
  title,
  tool,
  args,
  outcome: 'sent',
  auditId: null,
  message: null,
  hasWarning: false,
  steps: [],
  undo: null,
})

const undoOf = ({ title, args }: ToolRun, snapshot: string | null): ToolRequest | null =>
  snapshot && args.guest
    ? {
        title: `Undo: ${title}`,
        tool: 'rollback_snapshot',
        args: { guest: args.guest, ...(args.cluster ? { cluster: args.cluster } : {}), name: snapshot },
      }
    : null

/** What a call takes, as its plan shows it; long ones are shown cut. */
function argsOf(shown: string): ToolRequest['args'] {
  try {
    return JSON.parse(shown)
  } catch {
    return {}
  }
}

/** Unlike `refusalOf`, keeps commands in the text, where the notification finds them. */
const told = (problem: unknown): string =>
  problem instanceof ApiError ? formatDenial(problem.code, problem.message) : refusalOf(problem).words

function refused(act: ToolRun, problem: unknown): void {
  // What was sent may have been done, so nobody may think that it was not.
  const lost = problem instanceof ApiError && (problem.status === 0 || problem.status >= 500)
  const { words } = refusalOf(problem)
  setToolRun({
    ...act,
    outcome: lost ? 'unknown' : 'refused',
    message: lost ? `${words}. Whether it was done is not known; the tasks and the audit tell.` : told(problem),
  })
}

/** How a run stands; as before where the server cannot be reached, and not known where it knows no such run. */
async function read(auditId: string, before: ToolCallResponse): Promise<ToolCallResponse> {
  try {
    return await getRun(auditId)
  } catch (problem) {
    if (!(problem instanceof ApiError) || problem.status !== 404) {
      return before
    }
    const why = 'The server knows no such run any more; the tasks and the audit tell.'
    return { ...before, outcome: 'unknown', progress: null, why }
  }
}

/** A run that was begun before, as far as it is known at first. */
const unheard: ToolCallResponse = {
  outcome: 'running',
  verdict: 'ALLOW_LOGGED',
  auditId: null,
  result: null,
  handle: null,
  upid: null,
  snapshot: null,
  why: null,
  approval: null,
  progress: null,
  plan: null,
  seen: null,
}

/** Follows a run to its end, for as long as the same person sits here. */
async function follow(act: ToolRun, answer: ToolCallResponse): Promise<void> {
  const asker = getSessionEpoch()
  let now = answer
  for (let pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, PAUSE)) {
    const { outcome, auditId, why, progress, result } = now
    if (getSessionEpoch() !== asker) {
      return
    }
    const { summary: words, hasWarning: caution, steps } = parseRunReport(result)
    setToolRun({
      ...act,
      outcome,
      auditId,
      message: progress ? formatProgress(progress) : (why ?? words),
      hasWarning: caution,
      steps,
      undo: undoOf(act, now.snapshot),
    })
    if (outcome === 'waiting' && now.approval) {
      waits(act, now.approval)
    }
    if (outcome !== 'running' || auditId === null) {
      break
    }
    await sleep(pause, never)
    now = await read(auditId, now)
  }
  void refreshGateState()
}

/** It needs more than this person's word: the keyword, or a second person. */
function waits(act: ToolRun, approval: ApprovalView): void {
  void refreshGateState()
  if (!approval.twoPersons) {
    openApprovalDialog(approval)
  } else {
    setToolRun({ ...act, outcome: 'waiting', auditId: approval.auditId, message: 'A second person must approve it.' })
  }
}

/** Does what a person asks for: at once where that is harmless, else after they have read what it will do. */
export async function runTool(wish: ToolRequest): Promise<void> {
  const asker = getSessionEpoch()
  const started = begin(wish)
  try {
    const planned = await planToolCall(wish)
    if (getSessionEpoch() !== asker) {
      return
    }
    if (planned.verdict.startsWith('NEEDS') && planned.plan) {
      setActionDialog({ kind: 'wish', wish, plan: planned.plan, seen: planned.seen })
      return
    }
    if (!planned.verdict.startsWith('ALLOW')) {
      setToolRun({ ...started, outcome: 'refused', message: formatDenial(planned.verdict, planned.why ?? '') })
      return
    }
  } catch (problem) {
    // Nothing was sent that does anything.
    if (getSessionEpoch() === asker) {
      setToolRun({ ...started, outcome: 'refused', message: told(problem) })
    }
    return
  }
  await send(wish, started, false)
}

/** The person has read the plan and wants it. */
export async function runConfirmedTool(wish: ToolRequest, seen: string | null): Promise<void> {
  setActionDialog(null)
  await send(wish, begin(wish), true, seen)
}

async function send(wish: ToolRequest, started: ToolRun, confirmed: boolean, seen: string | null = null): Promise<void> {
  const asker = getSessionEpoch()
  setToolRun(started)
  try {
    await follow(started, await executeToolCall(wish, { confirmed, seen, idempotencyKey: started.id }))
  } catch (problem) {
    if (getSessionEpoch() === asker) {
      refused(started, problem)
    }
  }
}

/** Decides about a call that waits; throws when it was refused, as with a wrong keyword, and leaves the question open. */
export async function submitApprovalDecision(approval: ApprovalView, decision: Partial<DecisionRequest>): Promise<void> {
  try {
    const answer = await decideApproval(approval.id, decision)
    const edited = answer?.outcome === 'waiting' ? answer.approval : null
    if (edited) {
      openApprovalDialog(edited)
    } else {
      setActionDialog(null)
    }
    if (!answer || edited) {
      return
    }
    const { summary, arguments: given } = approval.plan
    const wish = { title: summary, tool: approval.tool, args: argsOf(given) }
    void follow({ ...begin(wish), auditId: answer.auditId }, answer)
  } finally {
    void refreshGateState()
  }
}

/** Goes on telling of what the same person began before this page was opened. */
export async function resumeToolRuns(): Promise<void> {
  const asker = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  if (wall || !hasRole(role, 'operator')) {
    return
  }
  // It is a convenience: what runs is in the audit too.
  const found = await getRuns().catch(() => [])
  if (getSessionEpoch() !== asker) {
    return
  }
  const known = new Set([...useToolRunStore.getState().runs.values()].map(({ auditId }) => auditId))
  for (const { auditId, tool, targets, progress, mine } of found) {
    if (!mine || known.has(auditId)) {
      continue
    }
    const running: ToolCallResponse = { ...unheard, auditId, progress }
    void follow({ ...begin({ title: `${tool}: ${targets}`, tool, args: {} }), auditId }, running)
  }
}

export async function cancelToolRun(started: ToolRun): Promise<void> {
  if (started.auditId === null) {
    return
  }
  try {
    await cancelRun(started.auditId)
  } catch (problem) {
    const now = useToolRunStore.getState().runs.get(started.id)
    if (now?.outcome === 'running') {
      setToolRun({ ...now, message: told(problem) })
    }
  }
}

/** Nothing is changed any more, or may be again. */
export async function applyKillSwitch(active: boolean): Promise<void> {
  const kill = await setKillSwitch(active)
  useGateStore.setState({ killSwitch: kill })
  void refreshGateState()
}

/** Own RED and ORANGE calls are not asked about for a while, and everybody sees it. */
export async function startBreakGlass(password: string, reason: string): Promise<void> {
  await createBreakGlassSession(password, reason)
  await refreshGateState()
}

export async function endBreakGlass(): Promise<void> {
  await deleteBreakGlassSession()
  await refreshGateState()
}
