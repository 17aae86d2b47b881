import { useMutation } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { ShownPlan } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { useKillSwitchActive } from '../../safety/store.ts'
import { ActionError } from '../ActionError.tsx'
import { ConfirmationFields } from '../confirmation/ConfirmationFields.tsx'
import { useConfirmation } from '../confirmation/useConfirmation.ts'
import { formatToolName } from '../formatTool.ts'
import { PlanChangeNotice } from '../PlanChangeNotice.tsx'
import { isLongPlan, PlanDetails } from '../PlanDetails.tsx'
import { describeReplanFailure, planConfirmation } from '../runs/planConfirmation.ts'
import { runConfirmedTool } from '../runs/runTool.ts'
import { type ConfirmationState, setActionDialog, type ToolRequest, useToolRunStore } from '../store.ts'

interface Props {
  readonly dialog: ConfirmationState
  /** Replaces the dialog's request, for another title. */
  readonly request?: ToolRequest
  readonly disabled?: boolean
  readonly extraActions?: ReactNode
  /** Replaces the display of the plan. */
  readonly renderPlan?: (plan: ShownPlan) => ReactNode
  readonly onClose: () => void
}

/** Shows a new plan in the dialog, unless the user has closed it meanwhile. Throws a refusal. */
export async function replanConfirmation(dialog: ConfirmationState, request: ToolRequest): Promise<void> {
  const next = await planConfirmation(request)
  if (useToolRunStore.getState().dialog === dialog) {
    setActionDialog(next)
  }
}

/** Shows the plan of an action that has no dialog of its own. */
export function ConfirmationDialog({
  dialog,
  request = dialog.request,
  disabled = false,
  extraActions,
  renderPlan,
  onClose,
}: Props) {
  const killSwitchActive = useKillSwitchActive()
  const replan = useMutation({ mutationFn: () => replanConfirmation(dialog, request) })
  const confirmation = useConfirmation({
    request,
    planned: dialog,
    onAccepted: onClose,
    onRefused: () => replan.mutate(),
  })
  // The new plan is often refused for the same reason as the call.
  const hasReplanError =
    replan.error !== null &&
    confirmation.error !== null &&
    !describeError(replan.error).message.startsWith(describeError(confirmation.error).message)
  const plan = confirmation.plan ?? dialog.plan
  const isBlocked = killSwitchActive || disabled
  const canSubmit = confirmation.canSubmit && !isBlocked && !confirmation.isPending
  const title = `${request.title.replace(/[.?]$/, '')}?`
  const label = request.confirmLabel ?? formatToolName(request.tool)
  const confirm = () => {
    // Only these calls have an approval that can fail in the dialog.
    if (plan.tier === 'orange' || plan.asksForSecret) {
      confirmation.submit()
    } else {
      onClose()
      void runConfirmedTool(request, dialog.planDigest)
    }
  }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault()
          if (canSubmit) {
            confirm()
          }
        }}
      >
        {dialog.changeNotice && <PlanChangeNotice text={dialog.changeNotice} />}
        {renderPlan?.(plan) ?? (
          <PlanDetails plan={plan} title={title} expanded={confirmation.isChanged} takesFocus />
        )}
        <ConfirmationFields confirmation={confirmation} disabled={isBlocked} takesFocus={!isLongPlan(plan)} />
        <ActionError error={confirmation.error} />
        <ErrorMessage error={hasReplanError && describeReplanFailure(replan.error)} />
        <ErrorMessage error={killSwitchActive && 'The kill switch is on, so all changes are blocked.'} />
        <div className="dialog-actions">
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          {extraActions}
          <button
            type="submit"
            className={dialog.destructive ? 'btn btn-danger' : 'btn btn-strong'}
            disabled={!canSubmit}
          >
            {confirmation.isPending ? 'Sending…' : label}
          </button>
        </div>
      </form>
    </TitledDialog>
  )
}
