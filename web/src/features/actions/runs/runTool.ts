import type {
  ApprovalView,
  CauseCode,
  DecisionRequest,
  RunSummary,
  ShownPlan,
  ToolCallResponse,
} from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { ApiError, getCause } from '../../../lib/api/http.ts'
import { sleep } from '../../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../../lib/auth/sessionEpoch.ts'
import { withoutCommands } from '../../../lib/commands.ts'
import { randomId } from '../../../lib/randomId.ts'
import { hasRole, useSessionStore } from '../../auth/store.ts'
import { refreshGateState } from '../../safety/live.ts'
import { useGateStore } from '../../safety/store.ts'
import {
  cancelRun,
  decideApproval,
  executeToolCall,
  getApproval,
  getRun,
  getRuns,
  planToolCall,
} from '../api.ts'
import { readPlannedCall } from '../confirmation/plannedCall.ts'
import { SETTING_TOOL } from '../formatTool.ts'
import { formatJobTitle, JOB_TOOL, parseArguments, readJob } from '../jobs/jobCall.ts'
import { type DenialText, describeDenial, describeRefusedPlan } from '../permissions/denialMessages.ts'
import { openSshSetup } from '../ssh/availability.ts'
import {
  openApprovalDialog,
  removeToolRuns,
  setActionDialog,
  setToolRun,
  type ToolRequest,
  type ToolRun,
  useToolRunStore,
} from '../store.ts'
import { describeReplanFailure, planConfirmation } from './planConfirmation.ts'
import { invalidateCluster } from './refreshAfterActions.ts'
import { parseRunReport, type UndoCall } from './runReport.ts'
import { restoreSavedRuns } from './savedRuns.ts'
import { withdrawOwnRequest } from './withdrawOwnRequest.tsx'

const MIN_POLL_MS = 250
const MAX_POLL_MS = 1_000
const NODE_TOOLS_THAT_INCLUDE = new Set(['maintain_node', 'reboot_node', 'shutdown_node', 'upgrade_node'])
const neverAborted = new AbortController().signal

type RunStatus = Pick<ToolCallResponse, 'outcome' | 'auditId'> & Partial<ToolCallResponse>

/** The plan that the user has seen for exactly these arguments. Null for a call that needs no confirmation. */
export type Confirmation = { readonly planDigest: string | null } | null

function createRun({ title, tool, args }: ToolRequest): ToolRun {
  const { password: _, ...publicArgs } = args
  return {
    id: randomId(),
    title,
    tool,
    args: publicArgs,
    outcome: 'sent',
    auditId: null,
    message: null,
    hasWarning: false,
    snapshot: null,
  }
}

function createApprovedRun({ tool, plan }: ApprovalView): ToolRun {
  const args = parseArguments(plan.arguments) ?? {}
  const job = tool === JOB_TOOL ? readJob(tool, args) : null
  return createRun({ title: job ? formatJobTitle(job) : plan.summary, tool, args })
}

/** The gate also refuses a call whose result already holds, which is not a failure. */
function refuseRun(run: ToolRun, denial: DenialText, cause: CauseCode | null | undefined): ToolRun {
  const headline = `Nothing to do: ${denial.message.replace(/\.$/, '')}`
  const summary: RunSummary | null =
    cause === 'nothingToDo' ? { result: 'nothingToDo', headline, targets: [] } : null
  return { ...run, outcome: 'refused', ...denial, ...(summary && { summary, message: null }) }
}

/** Missing SSH leads to its setup. The refusal is then shown only if it has a command to run instead. */
function reportRefusedPlan(request: ToolRequest, denial: DenialText, cause?: CauseCode | null): void {
  const needsSsh = cause === 'sshNotSetUp'
  if (needsSsh) {
    openSshSetup(typeof request.args.cluster === 'string' ? request.args.cluster : undefined)
  }
  if (!needsSsh || denial.commands.length > 0) {
    const isFamilyOff = cause === 'settingFamilyOff'
    const retry = cause === 'missingPrivilege' || isFamilyOff ? request : undefined
    setToolRun({
      ...refuseRun(createRun(request), denial, cause),
      retry,
      ...(isFamilyOff && { isFamilyOff }),
    })
  }
}

/** Keeps the previous status while the server is unreachable. */
async function readStatus(auditId: string, previous: RunStatus): Promise<RunStatus> {
  try {
    return await getRun(auditId)
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) {
      const reason = 'The server no longer knows this run. Check the tasks and the audit log.'
      return { ...previous, outcome: 'unknown', progress: null, why: reason }
    }
    return previous
  }
}

function showStatus(
  run: ToolRun,
  {
    outcome,
    auditId,
    why: reason,
    progress,
    result,
    snapshot,
    approval,
    verification,
    upid,
    cause,
    commands,
    step,
    summary,
    undo,
    undoneBy,
  }: RunStatus,
): void {
  if (outcome === 'waiting' && approval?.twoPersons) {
    setToolRun({
      ...run,
      outcome,
      auditId: approval.auditId,
      approvalId: approval.id,
      message: 'A second user must approve this action.',
    })
    return
  }
  const report = parseRunReport(result)
  // The dialog explains why a call needs approval.
  const message = outcome === 'waiting' ? null : (progress?.text ?? reason ?? report.summary)
  setToolRun({
    ...run,
    outcome,
    auditId,
    message: message && withoutCommands(message, commands ?? []),
    step: progress?.step ?? step,
    commands: commands ?? [],
    hasWarning: report.hasWarning,
    isPending: report.isPending ?? false,
    summary,
    undo: undo ? { tool: undo.tool, args: undo.args as UndoCall['args'] } : report.undo,
    isUndone: Boolean(undoneBy),
    verification,
    snapshot: snapshot ?? null,
    share: progress?.share,
    upid,
    approvalId: approval?.id,
    isCancelled: cause === 'cancelled',
  })
  if (outcome === 'waiting' && approval) {
    openApprovalDialog(approval)
  }
}

/** Polls a run until it ends or the user signs out. */
async function followRun(run: ToolRun, initial: RunStatus): Promise<void> {
  const epoch = getSessionEpoch()
  let status = initial
  let delay = MIN_POLL_MS
  showStatus(run, status)
  while (status.outcome === 'running' && status.auditId !== null) {
    await sleep(delay, neverAborted)
    delay = Math.min(2 * delay, MAX_POLL_MS)
    status = await readStatus(status.auditId, status)
    if (getSessionEpoch() !== epoch) {
      return
    }
    showStatus(run, status)
  }
  if (status.outcome !== 'waiting') {
    invalidateCluster(run.args.cluster)
  }
  if (status.outcome === 'completed' && run.tool === 'rollback_snapshot') {
    // The run that took this safety snapshot no longer describes the guest.
    removeToolRuns(({ snapshot, args }) => snapshot === run.args.name && args.guest === run.args.guest)
  }
  void refreshGateState()
}

/** Throws if the gate refuses the request. Returns null if there is no run to follow. */
async function startRun(send: () => Promise<RunStatus | undefined>): Promise<RunStatus | null> {
  const epoch = getSessionEpoch()
  let status: RunStatus | null
  try {
    status = (await send()) ?? null
  } catch (error) {
    const mayHaveRun = error instanceof ApiError && (error.status === 0 || error.status >= 500)
    if (!mayHaveRun && getSessionEpoch() === epoch) {
      throw error
    }
    const cause = describeError(error).message.replace(/\.$/, '')
    status = {
      outcome: 'unknown',
      auditId: null,
      why: `${cause}. Check the tasks and the audit log before you retry.`,
    }
  }
  return getSessionEpoch() === epoch ? status : null
}

const sendCall = (request: ToolRequest, confirmation: Confirmation) =>
  startRun(() =>
    executeToolCall(request, {
      confirmed: confirmation !== null,
      planDigest: confirmation?.planDigest ?? null,
    }),
  )

/** Opens the confirmation again with the new plan. If that is not possible, the run's entry says why. */
async function showNewPlan(run: ToolRun, request: ToolRequest, refusal: unknown): Promise<void> {
  try {
    const next = await planConfirmation(request)
    if (useToolRunStore.getState().dialog) {
      setToolRun(refuseRun(run, describeDenial(refusal, run.tool), null))
    } else {
      setActionDialog({ ...next, changeNotice: describeError(refusal).message })
      removeToolRuns(({ id }) => id === run.id)
    }
  } catch (error) {
    setToolRun({ ...refuseRun(run, describeReplanFailure(error), null), retry: request })
  }
}

async function sendAndFollow(request: ToolRequest, confirmation: Confirmation): Promise<void> {
  const run = createRun(request)
  setToolRun(run)
  try {
    const status = await sendCall(request, confirmation)
    if (status) {
      await followRun(run, status)
    }
  } catch (error) {
    if (getCause(error) === 'targetsChanged') {
      await showNewPlan(run, request, error)
    } else {
      setToolRun(refuseRun(run, describeDenial(error, run.tool), getCause(error)))
    }
  }
}

const withPlanTitle = (request: ToolRequest, { summary }: ShownPlan): ToolRequest =>
  request.tool === SETTING_TOOL
    ? { confirmLabel: 'Apply change', ...request, title: summary.replace(/\.$/, '') }
    : request

const canIncludeProtected = ({ tool, args }: ToolRequest, { verdict }: ToolCallResponse) =>
  verdict === 'DENY_PROTECTED' &&
  NODE_TOOLS_THAT_INCLUDE.has(tool) &&
  typeof args.cluster === 'string' &&
  hasRole(useSessionStore.getState().role, 'admin')

/** Runs a tool, after showing its plan if the gate requires confirmation. The result appears in the task tray. */
export async function runTool(request: ToolRequest): Promise<void> {
  const epoch = getSessionEpoch()
  let preview: ToolCallResponse
  try {
    preview = await planToolCall(request)
  } catch (error) {
    if (getSessionEpoch() === epoch) {
      reportRefusedPlan(request, describeDenial(error, request.tool), getCause(error))
    }
    return
  }
  if (getSessionEpoch() !== epoch) {
    return
  }
  const planned = readPlannedCall(preview)
  if (planned && !planned.isAllowed) {
    setActionDialog({ kind: 'confirm', request: withPlanTitle(request, planned.plan), ...planned })
  } else if (preview.verdict.startsWith('ALLOW')) {
    await sendAndFollow(request, null)
  } else if (canIncludeProtected(request, preview)) {
    setActionDialog({ kind: 'includeProtected', request })
  } else {
    reportRefusedPlan(request, describeRefusedPlan(preview, request.tool), preview.cause)
  }
}

/** Runs a tool whose plan the user has confirmed. */
export const runConfirmedTool = (request: ToolRequest, planDigest: string | null): Promise<void> =>
  sendAndFollow(request, { planDigest })

/**
 * Starts a dialog's call and follows it in the task tray. Throws a refusal, so that the dialog can show it.
 * If the call waits for this user's own approval, returns that request, which the dialog must approve or withdraw.
 */
export async function submitToolCall(
  request: ToolRequest,
  confirmation: Confirmation,
): Promise<ApprovalView | null> {
  const run = createRun(request)
  const status = await sendCall(request, confirmation)
  if (status?.outcome === 'waiting' && status.approval && !status.approval.twoPersons) {
    useToolRunStore.setState({ ownApprovalId: status.approval.id })
    return status.approval
  }
  if (status) {
    void followRun(run, status)
  }
  return null
}

/** Approves the request that `submitToolCall` has returned, and follows its run. Throws a refusal. */
export async function approveOwnRequest(
  request: ToolRequest,
  { id, seen }: ApprovalView,
  factor: Pick<DecisionRequest, 'keyword' | 'passkey' | 'secret'>,
): Promise<void> {
  const status = await startRun(() => decideApproval(id, { decision: 'approve', seen, ...factor }))
  if (status?.auditId === null) {
    // The decision may not have arrived.
    withdrawOwnRequest(id)
  }
  if (status) {
    void followRun(createRun(request), status)
  }
}

/** The approvals whose decision or result is being requested. */
const decidingIds = new Set<string>()

const findWaitingRuns = () =>
  [...useToolRunStore.getState().runs.values()].filter(({ outcome }) => outcome === 'waiting')

/** Continues a run whose request has expired, or was decided by another user or in another window. */
async function settleWaitingRun(run: ToolRun, approvalId: string): Promise<void> {
  decidingIds.add(approvalId)
  const approval = await getApproval(approvalId).catch(() => null)
  decidingIds.delete(approvalId)
  if (!approval || useToolRunStore.getState().runs.get(run.id) !== run) {
    return
  }
  if (approval.run) {
    void followRun(run, { outcome: 'running', auditId: approval.run })
  } else if (approval.isWithdrawn) {
    setToolRun({ ...run, outcome: 'refused', message: 'The request was withdrawn.' })
  } else if (approval.state === 'denied') {
    setToolRun({ ...run, outcome: 'refused', message: `${approval.decidedBy} denied the request.` })
  } else if (approval.state === 'expired') {
    setToolRun({ ...run, outcome: 'refused', message: 'The request expired before it was approved.' })
  }
}

/** Follows the user's requests for approval until the signal aborts. */
export function followWaitingRuns(signal: AbortSignal): void {
  const unsubscribe = useGateStore.subscribe(({ pendingApprovals }) => {
    for (const run of findWaitingRuns()) {
      const { approvalId } = run
      if (
        approvalId &&
        !decidingIds.has(approvalId) &&
        pendingApprovals?.every(({ id }) => id !== approvalId)
      ) {
        void settleWaitingRun(run, approvalId)
      }
    }
  })
  signal.addEventListener('abort', unsubscribe)
}

/**
 * Shows the plan that has replaced a refused one, and returns whether it says what has changed.
 * Throws if it cannot be read.
 */
async function showRenewedRequest({ id, seen }: ApprovalView, refusal: unknown): Promise<boolean> {
  if (getCause(refusal) !== 'targetsChanged') {
    return false
  }
  const latest = await getApproval(id).catch((error: unknown) => {
    const { message, commands } = describeReplanFailure(error)
    throw Object.assign(new Error(message), { commands })
  })
  const { dialog } = useToolRunStore.getState()
  if (latest.state !== 'requested' || dialog?.kind !== 'approval' || dialog.approval.id !== id) {
    return false
  }
  openApprovalDialog(latest)
  return latest.seen !== seen && Boolean(latest.plan.whatChanged)
}

/** Approves, denies or edits a pending call. Throws a refusal, such as a wrong passphrase, and leaves the dialog open. */
export async function submitApprovalDecision(
  approval: ApprovalView,
  decision: DecisionRequest,
): Promise<void> {
  const epoch = getSessionEpoch()
  decidingIds.add(approval.id)
  try {
    const response = await decideApproval(approval.id, decision)
    if (getSessionEpoch() !== epoch) {
      return
    }
    const waiting = findWaitingRuns().find(({ approvalId }) => approvalId === approval.id)
    if (response?.outcome === 'waiting' && response.approval) {
      // The edited request has other arguments, so the entry's title no longer applies.
      removeToolRuns((run) => run === waiting)
      openApprovalDialog(response.approval)
      return
    }
    setActionDialog(null)
    if (response) {
      void followRun(waiting ?? createApprovedRun(approval), response)
    } else {
      removeToolRuns((run) => run === waiting)
    }
  } catch (error) {
    if (!(await showRenewedRequest(approval, error))) {
      throw error
    }
  } finally {
    decidingIds.delete(approval.id)
    void refreshGateState()
  }
}

async function resumeSavedRun(run: ToolRun): Promise<void> {
  const { id, outcome, auditId } = run
  if (outcome === 'sent' || (outcome === 'running' && auditId === null)) {
    const message = 'The page was reloaded before the server responded. Check Activity before you retry.'
    setToolRun({ ...run, outcome: 'unknown', message })
  } else if (outcome === 'running') {
    await followRun(run, { outcome, auditId })
  } else if (auditId !== null && run.hasUndo) {
    const status = await getRun(auditId).catch(() => null)
    if (status && useToolRunStore.getState().runs.has(id)) {
      showStatus(run, status)
    }
  }
}

/** Follows the runs that this user started before the page was loaded. */
export async function resumeToolRuns(): Promise<void> {
  const epoch = getSessionEpoch()
  const { role, wall } = useSessionStore.getState()
  if (wall || !hasRole(role, 'operator')) {
    return
  }
  for (const run of restoreSavedRuns()) {
    void resumeSavedRun(run)
  }
  // An error costs only the runs from other browsers, which Activity lists too.
  const activeRuns = await getRuns().catch(() => [])
  if (getSessionEpoch() !== epoch) {
    return
  }
  const known = new Set([...useToolRunStore.getState().runs.values()].map(({ auditId }) => auditId))
  for (const { auditId, tool, title, progress, isOwnRun } of activeRuns) {
    if (isOwnRun && !known.has(auditId)) {
      const run = createRun({ title, tool, args: {} })
      void followRun(run, { outcome: 'running', auditId, progress })
    }
  }
}

export async function cancelToolRun({ id, auditId }: ToolRun): Promise<void> {
  if (auditId === null) {
    return
  }
  try {
    await cancelRun(auditId)
  } catch (error) {
    const run = useToolRunStore.getState().runs.get(id)
    if (run?.outcome === 'running') {
      setToolRun({ ...run, message: describeDenial(error).message, step: null })
    }
  }
}
