import type { ReactNode } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { ShownPlan } from '../../../contract/rest.gen.ts'
import { useKillSwitchActive } from '../../safety/store.ts'
import { formatToolName } from '../formatTool.ts'
import { PlanDetails } from '../PlanDetails.tsx'
import { runConfirmedTool } from '../runs/runTool.ts'
import type { ToolRequest } from '../store.ts'
import { NO_PASSPHRASE, usePassphraseMissing } from '../usePassphraseMissing.ts'

interface Props {
  readonly request: ToolRequest
  readonly plan: ShownPlan
  readonly planDigest: string | null
  readonly destructive: boolean
  readonly disabled?: boolean
  readonly extraActions?: ReactNode
  /** Replaces the display of the plan. */
  readonly children?: ReactNode
  readonly onClose: () => void
}

/** Shows the plan of an action that has no dialog of its own. */
export function ConfirmationDialog({
  request,
  plan,
  planDigest,
  destructive,
  disabled = false,
  extraActions,
  children,
  onClose,
}: Props) {
  const killSwitchActive = useKillSwitchActive()
  const needsPassphrase = plan.tier === 'orange'
  const isPassphraseMissing = usePassphraseMissing(needsPassphrase)
  const isBlocked = killSwitchActive || isPassphraseMissing
  const title = `${request.title.replace(/[.?]$/, '')}?`
  const confirm = () => {
    onClose()
    void runConfirmedTool(request, planDigest)
  }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <div className="stack">
        {children ?? <PlanDetails plan={plan} />}
        {needsPassphrase && !isPassphraseMissing && (
          <p>You enter the approval passphrase in the next step.</p>
        )}
        <ErrorMessage error={isPassphraseMissing && NO_PASSPHRASE} />
        <ErrorMessage error={killSwitchActive && 'The kill switch is on, so all changes are blocked.'} />
        <div className="dialog-actions">
          <button type="button" className="btn" onClick={onClose}>
            Cancel
          </button>
          {extraActions}
          <button
            type="button"
            className={destructive ? 'btn btn-danger' : 'btn btn-strong'}
            disabled={isBlocked || disabled}
            onClick={confirm}
          >
            {request.confirmLabel ?? formatToolName(request.tool)}
          </button>
        </div>
      </div>
    </TitledDialog>
  )
}
