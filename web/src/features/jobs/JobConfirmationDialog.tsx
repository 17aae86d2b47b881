import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { ConfirmationDialog, replanConfirmation } from '../actions/dialogs/ConfirmationDialog.tsx'
import { formatJobTitle, JOB_TOOL, readJob } from '../actions/jobs/jobCall.ts'
import { PlanWarning } from '../actions/PlanWarning.tsx'
import type { ConfirmationState, ToolRequest } from '../actions/store.ts'
import { CreateScheduleDialog } from '../automation/schedules/CreateScheduleDialog.tsx'
import { JobPlanEditor } from '../tools/JobPlanEditor.tsx'

interface Props {
  readonly dialog: ConfirmationState
  readonly onClose: () => void
}

/** Confirms the user's own job or its schedule. The user can change its steps, or start it later. */
export function JobConfirmationDialog({ dialog, onClose }: Props) {
  const job = dialog.request.tool === JOB_TOOL ? readJob(JOB_TOOL, dialog.request.args) : null
  const request = job ? { ...dialog.request, title: formatJobTitle(job) } : dialog.request
  const [isScheduling, setScheduling] = useState(false)
  const replan = useMutation({
    mutationFn: (args: ToolRequest['args']) => replanConfirmation(dialog, { ...request, args }),
  })
  const startLaterButton = (
    <button type="button" className="btn" disabled={replan.isPending} onClick={() => setScheduling(true)}>
      Start later…
    </button>
  )
  return (
    <>
      <ConfirmationDialog
        dialog={dialog}
        request={request}
        disabled={replan.isPending}
        extraActions={job && startLaterButton}
        renderPlan={(plan) => (
          <>
            <JobPlanEditor
              plan={plan}
              title={request.title}
              args={request.args}
              needsPassphrase={dialog.needsPassphrase === true}
              replan={replan}
            />
            {request.warnings?.map((text) => (
              <PlanWarning key={text} text={text} severity="warning" />
            ))}
          </>
        )}
        onClose={onClose}
      />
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
