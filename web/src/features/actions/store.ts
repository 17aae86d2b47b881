import { create } from 'zustand'
import type { ApprovalView, CallOutcome, ShownPlan } from '../../contract/rest.gen.ts'
import type { GuestStep } from './runReport.ts'

/** Something that a person wants done, in words and as a call. */
export interface ToolRequest {
  readonly title: string
  readonly tool: string
  readonly args: Readonly<Record<string, unknown>>
}

/** What became of one; it is told in a toast, whose id this is. */
export interface ToolRun {
  readonly id: string
  readonly title: string
  readonly tool: string
  /** Empty where only the server knows them. */
  readonly args: ToolRequest['args']
  readonly outcome: CallOutcome | 'sent' | 'refused'
  /** What can be stopped by it; null before the server has said. */
  readonly auditId: string | null
  /** Why it was refused, failed or waits; while it runs, how far it is; at its end, what else came of it. */
  readonly message: string | null
  /** It ended well, and yet not all of it is so now. */
  readonly hasWarning: boolean
  /** What became of each guest, where it was done to many. */
  readonly steps: readonly GuestStep[]
  /** What would take it back, where a snapshot was made before. */
  readonly undo: ToolRequest | null
}

/** The question that lies over the page: what to do with these guests, a person's own wish, a call that waits, or
 * whether the glass is to be broken. */
export type ActionDialogState =
  | { readonly kind: 'guests'; readonly cluster: string; readonly vmids: readonly number[] }
  | { readonly kind: 'wish'; readonly wish: ToolRequest; readonly plan: ShownPlan; readonly seen: string | null }
  | { readonly kind: 'approval'; readonly approval: ApprovalView }
  | { readonly kind: 'glass' }

export const useToolRunStore = create<{
  readonly runs: ReadonlyMap<string, ToolRun>
  readonly dialog: ActionDialogState | null
}>(() => ({ runs: new Map(), dialog: null }))

const KEPT = 50

export function setToolRun(act: ToolRun): void {
  const all = new Map(useToolRunStore.getState().runs).set(act.id, act)
  for (const id of all.keys()) {
    if (all.size > KEPT) {
      all.delete(id)
    }
  }
  useToolRunStore.setState({ runs: all })
}

export const setActionDialog = (question: ActionDialogState | null): void => useToolRunStore.setState({ dialog: question })

/** Asks about the call of this id, which waits. */
export const openApprovalDialog = (approval: ApprovalView): void => setActionDialog({ kind: 'approval', approval })

export const isRunFinished = ({ outcome }: ToolRun): boolean => outcome !== 'sent' && outcome !== 'running'
