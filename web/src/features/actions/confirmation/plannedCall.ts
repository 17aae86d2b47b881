import type { ApprovalView, ShownPlan, ShownWarning, ToolCallResponse } from '../../../contract/rest.gen.ts'
import { isPermitted } from '../permissions/isPermitted.ts'
import type { PlannedCall } from '../store.ts'

/** Returns null if the gate would refuse the call. Only its verdict says whether the passphrase is needed. */
export function readPlannedCall(preview: ToolCallResponse | undefined): PlannedCall | null {
  if (!preview?.plan || !isPermitted(preview)) {
    return null
  }
  return {
    plan: preview.plan,
    planDigest: preview.seen,
    destructive: preview.destructive,
    isAllowed: preview.verdict.startsWith('ALLOW'),
    needsPassphrase: preview.verdict === 'NEEDS_FACTOR',
    needsSecondUser: preview.twoPersons === true,
  }
}

const isNote = ({ severity }: ShownWarning) => severity === 'note'

/** The figure in a note on free space changes with every write. Once space is short, the note becomes a warning. */
const isFreeSpaceNote = (warning: ShownWarning) => isNote(warning) && warning.cause === 'freeSpace'

const withoutNotes = (warnings: readonly ShownWarning[]) => warnings.filter((warning) => !isNote(warning))

/** The plan's `warningDetails` include the notes of a job's steps. */
const serializeWithoutNotes = (plan: ShownPlan) =>
  JSON.stringify({
    ...plan,
    warningDetails: withoutNotes(plan.warningDetails),
    steps: plan.steps?.map((step) => ({ ...step, warnings: withoutNotes(step.warnings) })),
  })

/** Whether the approval request is for what the user has seen: the same plan, and no new note. */
export function matchesApproval(shown: PlannedCall, { plan, keywordRequired }: ApprovalView): boolean {
  // A dry run replaces the summary of a tool that has no plan with the tool's title.
  const requested = plan.hasOwnSummary ? plan : { ...plan, summary: shown.plan.summary, hasOwnSummary: true }
  const shownTexts = new Set(shown.plan.warningDetails.map(({ text }) => text))
  return (
    keywordRequired === (shown.needsPassphrase === true) &&
    serializeWithoutNotes(requested) === serializeWithoutNotes(shown.plan) &&
    plan.warningDetails.every((warning) => shownTexts.has(warning.text) || isFreeSpaceNote(warning))
  )
}
