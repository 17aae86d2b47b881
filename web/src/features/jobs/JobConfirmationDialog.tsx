import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { ConfirmationDialog } from '../actions/dialogs/ConfirmationDialog.tsx'
import { StepWarning } from '../actions/jobs/JobPlan.tsx'
import { formatJobTitle, JOB_TOOL, readJob } from '../actions/jobs/jobCall.ts'
import { planConfirmation } from '../actions/runs/planConfirmation.ts'
import {
  type ConfirmationState,
  setActionDialog,
  type ToolRequest,
  useToolRunStore,
} from '../actions/store.ts'
import { CreateScheduleDialog } from '../automation/schedules/CreateScheduleDialog.tsx'
import { JobPlanEditor } from '../tools/JobPlanEditor.tsx'

interface Props {
  readonly dialog: ConfirmationState
  readonly onClose: () => void
}

/** Confirms the user's own job or its schedule. The user can change its steps, or start it later. */
export function JobConfirmationDialog({ dialog, onClose }: Props) {
  const { plan, planDigest, destructive } = dialog
  const job = dialog.request.tool === JOB_TOOL ? readJob(JOB_TOOL, dialog.request.args) : null
  const request = job ? { ...dialog.request, title: formatJobTitle(job) } : dialog.request
  const [isScheduling, setScheduling] = useState(false)
  const replan = useMutation({
    mutationFn: async (args: ToolRequest['args']) => {
      const edited = await planConfirmation({ ...request, args })
      // The user can have closed the dialog meanwhile.
      if (useToolRunStore.getState().dialog === dialog) {
        setActionDialog(edited)
      }
    },
  })
  const startLaterButton = (
    <button type="button" className="btn" disabled={replan.isPending} onClick={() => setScheduling(true)}>
      Start later…
    </button>
  )
  return (
    <>
      <ConfirmationDialog
        request={request}
        plan={plan}
        planDigest={planDigest}
        destructive={destructive}
        disabled={replan.isPending}
        extraActions={job && startLaterButton}
        onClose={onClose}
      >
        <JobPlanEditor plan={plan} title={request.title} args={request.args} replan={replan} />
        {request.warnings?.map((text) => (
          <StepWarning key={text} text={text} />
        ))}
      </ConfirmationDialog>
      {isScheduling && (
        <CreateScheduleDialog
          cluster=""
          draft={{ tool: JOB_TOOL, args: request.args, frequency: 'once' }}
          onClose={() => setScheduling(false)}
        />
      )}
    </>
  )
}
