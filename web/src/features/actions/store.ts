import type {
  ApprovalView,
  CallOutcome,
  DeniedAction,
  RunStep,
  RunSummary,
  ShownPlan,
  Verification,
} from '../../contract/rest.gen.ts'
import { createStore } from '../../lib/createStore.ts'
import { isUnconfirmed } from '../safety/verification.ts'
import type { UndoCall } from './runs/runReport.ts'

export interface ToolRequest {
  /** An imperative phrase, such as "Start web (101)". */
  readonly title: string
  readonly tool: string
  readonly args: Readonly<Record<string, unknown>>
  /** The confirmation button's label. Defaults to the tool's name in words. */
  readonly confirmLabel?: string
  /** Shown with the plan of a job, for what the gate cannot know, such as the steps that an undo leaves out. */
  readonly warnings?: readonly string[]
}

/** A tool call made in this browser. */
export interface ToolRun {
  readonly id: string
  readonly title: string
  readonly tool: string
  /** Without the password. Incomplete for a run that started before the page was loaded. */
  readonly args: ToolRequest['args']
  readonly outcome: CallOutcome | 'sent' | 'refused'
  /** Null until the server has responded. */
  readonly auditId: string | null
  /** The progress, the summary of the result, or the reason for a refusal or failure. */
  readonly message: string | null
  /** The parts of the message, if it is about one step. */
  readonly step?: RunStep | null | undefined
  /** Commands that fix the refusal or failure when run on a node. */
  readonly commands?: readonly string[]
  /** The message says that the change waits for the guest's next start. */
  readonly isPending?: boolean
  /** The run completed, but part of it was skipped or has not taken effect. */
  readonly hasWarning: boolean
  readonly verification?: Verification | null | undefined
  /** What the run did to each target, or that it had nothing to do. */
  readonly summary?: RunSummary | null | undefined
  /** The server knows of a later run that has undone this one. */
  readonly isUndone?: boolean
  /** The safety snapshot that was taken before the change. */
  readonly snapshot: string | null
  readonly undo?: UndoCall | undefined
  /** Set on a saved run, whose undo call must be read from the server again. */
  readonly hasUndo?: boolean
  /** The progress from 0 to 1, if it is known. */
  readonly share?: number | null | undefined
  /** The latest Proxmox task. */
  readonly upid?: string | null | undefined
  /** The request that the run waits for. */
  readonly approvalId?: string | undefined
  readonly isCancelled?: boolean
  /** The request, if it was refused for a privilege that the user can grant meanwhile. */
  readonly retry?: ToolRequest | undefined
  /** It was refused because its family of settings is off. */
  readonly isFamilyOff?: boolean
  /** The run started before the page was loaded. */
  readonly isRestored?: boolean
}

export type EditSection =
  | 'General'
  | 'System'
  | 'Boot order'
  | 'Firmware'
  | 'Features'
  | 'Disks'
  | 'CD drive'
  | 'Devices'
  | 'Network'

/** A form of the Edit dialog. */
export interface EditLocation {
  readonly section: EditSection
  /** A configuration key, such as `scsi0`, or `new`. */
  readonly device?: string
  /** What to do with a disk, such as `Move`. */
  readonly action?: string
}

export interface GuestDialog {
  readonly kind:
    | 'addToHa'
    | 'replicate'
    | 'migrate'
    | 'edit'
    | 'resize'
    | 'addSpace'
    | 'clone'
    | 'snapshot'
    | 'backup'
    | 'rollback'
    | 'delete'
  readonly cluster: string
  readonly vmid: number
  /** The snapshot to preselect for a rollback. */
  readonly snapshot?: string | undefined
  /** The node to preselect for a replication job. */
  readonly targetNode?: string | undefined
  /** What the Add space dialog starts with. */
  readonly space?: { readonly mountPoint?: string | undefined; readonly gib?: number | undefined } | undefined
  /** Where the Edit dialog opens. */
  readonly location?: EditLocation | undefined
}

export interface RestoreDialog {
  readonly kind: 'restore'
  readonly cluster: string
  readonly vmid?: number | undefined
  readonly volume?: string | undefined
  readonly node?: string | undefined
}

export interface DrillDialog {
  readonly kind: 'drill'
  readonly cluster: string
  readonly vmid?: number | undefined
}

export interface ProvisioningDialog {
  readonly kind: 'createContainer' | 'createVm' | 'download' | 'uploadIso'
  readonly cluster: string
  readonly node?: string | undefined
  readonly storage?: string | undefined
  /** The template or image to preselect. */
  readonly volume?: string | undefined
}

export interface NodeDialog {
  readonly kind: 'evacuate' | 'maintenance' | 'upgradeReadiness'
  readonly cluster: string
  readonly node: string
}

export interface UpgradeDialog {
  readonly kind: 'upgradeNode'
  readonly cluster: string
  readonly node: string
}

export type ActionDialog =
  | GuestDialog
  | RestoreDialog
  | DrillDialog
  | ProvisioningDialog
  | NodeDialog
  | UpgradeDialog

export interface ResourceAction extends ToolRequest {
  readonly label: string
  readonly danger: boolean
  /** Opens this dialog instead of running the tool. */
  readonly dialog?: ActionDialog
}

/** The gate's answer to a dry run of a call that it permits. */
export interface PlannedCall {
  readonly plan: ShownPlan
  readonly planDigest: string | null
  readonly destructive: boolean
  /** The gate runs the call without a confirmation. */
  readonly isAllowed?: boolean
  readonly needsPassphrase?: boolean
  readonly needsSecondUser?: boolean
}

export interface ConfirmationState extends PlannedCall {
  readonly kind: 'confirm'
  readonly request: ToolRequest
  /** What has changed since the user confirmed an earlier plan. */
  readonly changeNotice?: string
}

export type ActionDialogState =
  | ActionDialog
  | ConfirmationState
  | { readonly kind: 'approval'; readonly approval: ApprovalView }
  | { readonly kind: 'privileges'; readonly denials: readonly DeniedAction[] }
  | { readonly kind: 'includeProtected'; readonly request: ToolRequest }
  | { readonly kind: 'breakGlass' }
  | { readonly kind: 'ssh'; readonly cluster: string | undefined }

interface ToolRunState {
  readonly runs: ReadonlyMap<string, ToolRun>
  readonly dialog: ActionDialogState | null
  /** The latest request that a dialog has created in order to approve it itself. */
  readonly ownApprovalId: string | null
}

export const useToolRunStore = createStore<ToolRunState>('toolRuns', () => ({
  runs: new Map(),
  dialog: null,
  ownApprovalId: null,
}))

const MAX_RUNS = 20

/** Runs are ordered by their latest change of outcome. A failure stays until the user dismisses it. */
export function setToolRun(run: ToolRun): void {
  const runs = new Map(useToolRunStore.getState().runs)
  if (runs.get(run.id)?.outcome !== run.outcome) {
    runs.delete(run.id)
  }
  runs.set(run.id, run)
  for (const old of runs.values()) {
    if (runs.size > MAX_RUNS && old !== run && isRunFinished(old) && !isRunFailure(old)) {
      runs.delete(old.id)
    }
  }
  useToolRunStore.setState({ runs })
}

export const removeToolRuns = (filter: (run: ToolRun) => boolean): void =>
  useToolRunStore.setState(({ runs }) => ({ runs: new Map([...runs].filter(([, run]) => !filter(run))) }))

export const setActionDialog = (dialog: ActionDialogState | null): void =>
  useToolRunStore.setState({ dialog })

/** Closes `dialog`, unless another dialog has replaced it. */
export function closeActionDialog(dialog: ActionDialogState): void {
  if (useToolRunStore.getState().dialog === dialog) {
    setActionDialog(null)
  }
}

export const openApprovalDialog = (approval: ApprovalView): void =>
  setActionDialog({ kind: 'approval', approval })

export const openBreakGlassDialog = (): void => setActionDialog({ kind: 'breakGlass' })

export const openPrivilegesDialog = (denials: readonly DeniedAction[]): void =>
  setActionDialog({ kind: 'privileges', denials })

export const isRunFinished = ({ outcome }: ToolRun): boolean => outcome !== 'sent' && outcome !== 'running'

/** The run did not verifiably succeed, and the user did not cancel it. */
export const isRunFailure = ({ outcome, verification, isCancelled, summary }: ToolRun): boolean =>
  !isCancelled &&
  summary?.result !== 'nothingToDo' &&
  (['failed', 'refused', 'unknown'].includes(outcome) || isUnconfirmed(verification))
