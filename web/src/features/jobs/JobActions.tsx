import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { JobReport, JobView, UndoCall } from '../../contract/rest.gen.ts'
import { jobPath } from '../../lib/routing/paths.ts'
import { ActionError } from '../actions/ActionError.tsx'
import { cancelRun } from '../actions/api.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { JOB_TOOL } from '../actions/jobs/jobCall.ts'
import { planConfirmation } from '../actions/runs/planConfirmation.ts'
import { setActionDialog, type ToolRequest } from '../actions/store.ts'
import { useHasRole } from '../auth/store.ts'
import { CreateScheduleDialog } from '../automation/schedules/CreateScheduleDialog.tsx'
import { RunbookEditorDialog } from '../custom-runbooks/RunbookEditorDialog.tsx'
import { getRunbookDraft } from './api.ts'

export function CancelJobButton({ id }: { readonly id: string }) {
  const cancel = useMutation({ mutationFn: () => cancelRun(id) })
  const isCancelling = cancel.isPending || cancel.isSuccess
  return (
    <>
      <ActionError error={cancel.error} />
      <div className="inline">
        <button type="button" className="btn" disabled={isCancelling} onClick={() => cancel.mutate()}>
          {isCancelling ? 'Cancelling…' : 'Cancel job'}
        </button>
      </div>
    </>
  )
}

const createUndoRequest = (
  { tool, args }: UndoCall,
  { steps, stepsWithoutUndo, keptGuests }: JobReport,
): ToolRequest => ({
  title: 'Undo the job',
  tool,
  args: args as ToolRequest['args'],
  confirmLabel: 'Undo job',
  warnings: [
    ...steps
      .filter(({ number }) => stepsWithoutUndo.includes(number))
      .map(({ number, summary }) => `Step ${number} of the original job is not undone: ${summary}`),
    ...(keptGuests ?? []).map(
      ({ label }) =>
        `${label} is kept, with the changes inside it. To remove it, use Delete guest in the report.`,
    ),
  ],
})

export function FinishedJobActions({ job: { report, args, hasReplacedGuest } }: { readonly job: JobView }) {
  const isAdmin = useHasRole('admin')
  const [isScheduling, setScheduling] = useState(false)
  const planUndo = useMutation({ mutationFn: planConfirmation })
  const draftRunbook = useMutation({ mutationFn: () => getRunbookDraft(report.id) })
  const { undo, undoneBy, stepsWithoutUndo } = report
  const noUndoReason =
    report.noUndoReason ?? (!undo && stepsWithoutUndo.length > 0 && 'No step can be undone from here.')
  const undoNote = noUndoReason || (undoneBy && 'This job was partly undone.')
  if (hasReplacedGuest) {
    return <p className="dim">A guest of this job was replaced, so the job cannot be undone or repeated.</p>
  }
  return (
    <>
      {undoNote && <p className="dim">{undoNote}</p>}
      {report.keptGuests?.map(({ cluster, vmid, label }) => (
        <div key={`${cluster}/${vmid}`} className="inline">
          <span className="dim">
            {undo
              ? `An undo keeps ${label} and the changes inside it.`
              : `${label} stays until you delete it.`}
          </span>
          <ActionButton cluster={cluster} dialog={{ kind: 'delete', cluster, vmid }} danger>
            Delete guest…
          </ActionButton>
        </div>
      ))}
      <ActionError error={planUndo.error} />
      <ActionError error={draftRunbook.error} />
      <div className="inline">
        {undo && (
          <button
            type="button"
            className="btn"
            disabled={planUndo.isPending}
            onClick={() => planUndo.mutate(createUndoRequest(undo, report), { onSuccess: setActionDialog })}
          >
            {planUndo.isPending ? 'Planning…' : 'Undo job…'}
          </button>
        )}
        {undoneBy && (
          <Link className="btn" to={jobPath(undoneBy)}>
            View undo
          </Link>
        )}
        <button type="button" className="btn" onClick={() => setScheduling(true)}>
          Save as schedule…
        </button>
        {isAdmin && (
          <button
            type="button"
            className="btn"
            disabled={draftRunbook.isPending}
            onClick={() => draftRunbook.mutate()}
          >
            Save as runbook…
          </button>
        )}
      </div>
      {isScheduling && (
        <CreateScheduleDialog
          cluster=""
          draft={{ tool: JOB_TOOL, args: args as ToolRequest['args'] }}
          onClose={() => setScheduling(false)}
        />
      )}
      {draftRunbook.data && (
        <RunbookEditorDialog name={null} initialYaml={draftRunbook.data.yaml} onClose={draftRunbook.reset} />
      )}
    </>
  )
}
