import type { UseMutationResult } from '@tanstack/react-query'
import { Pencil, Trash2 } from 'lucide-react'
import { useState } from 'react'
import type { ShownPlan } from '../../contract/rest.gen.ts'
import { ActionError } from '../actions/ActionError.tsx'
import type { ToolCallRequest } from '../actions/api.ts'
import { JobPlan } from '../actions/jobs/JobPlan.tsx'
import { type Job, readJob, withSteps } from '../actions/jobs/jobCall.ts'
import { JobStepDialog } from './JobStepDialog.tsx'

type Arguments = ToolCallRequest['args']

interface Props {
  readonly plan: ShownPlan
  readonly title: string
  /** The exact arguments of the planned call, or null if they are not known. */
  readonly args: Arguments | null
  /** Plans the call with other arguments, and shows the new plan. It fails if the gate refuses them. */
  readonly replan: UseMutationResult<void, Error, Arguments>
  readonly needsPassphrase: boolean
  readonly disabled?: boolean
}

interface Removal {
  readonly number: number
  readonly previousSteps: Job['steps']
}

/** The plan of a job, with buttons that edit or remove each step. */
export function JobPlanEditor({ plan, title, args, replan, needsPassphrase, disabled = false }: Props) {
  const [editedIndex, setEditedIndex] = useState<number | null>(null)
  const [removal, setRemoval] = useState<Removal | null>(null)
  const steps = readJob(plan.tool, args)?.steps
  if (!args || !steps) {
    return (
      <JobPlan plan={plan} title={title} needsPassphrase={needsPassphrase} takesFocus>
        <p className="dim">The steps cannot be edited, because part of their arguments is not shown.</p>
      </JobPlan>
    )
  }

  // The buttons are not disabled meanwhile, because they would lose the focus.
  const isBusy = disabled || replan.isPending
  const submit = (newSteps: Job['steps'], newRemoval: Removal | null = null) => {
    if (!isBusy) {
      replan.mutate(withSteps({ tool: plan.tool, args }, newSteps), {
        onSuccess: () => {
          setEditedIndex(null)
          setRemoval(newRemoval)
        },
      })
    }
  }
  const setEditor = (index: number | null) => {
    if (!isBusy) {
      replan.reset()
      setEditedIndex(index)
    }
  }
  const renderStepActions = (index: number) => (
    <>
      <button
        type="button"
        className="btn btn-bare btn-icon"
        aria-label={`Edit step ${index + 1}`}
        title="Edit step"
        aria-disabled={isBusy}
        onClick={() => setEditor(index)}
      >
        <Pencil size={15} />
      </button>
      {steps.length > 1 && (
        <button
          type="button"
          className="btn btn-bare btn-icon"
          aria-label={`Remove step ${index + 1}`}
          title="Remove step"
          aria-disabled={isBusy}
          onClick={() => submit(steps.toSpliced(index, 1), { number: index + 1, previousSteps: steps })}
        >
          <Trash2 size={15} />
        </button>
      )}
    </>
  )
  const editedStep = editedIndex === null ? undefined : steps[editedIndex]
  return (
    <>
      <JobPlan
        plan={plan}
        title={title}
        needsPassphrase={needsPassphrase}
        takesFocus
        renderStepActions={renderStepActions}
      >
        <p className="inline job-edit-status" role="status">
          {replan.isPending && 'Planning…'}
          {removal && !replan.isPending && (
            <>
              Removed step {removal.number}.{' '}
              <button type="button" className="btn btn-small" onClick={() => submit(removal.previousSteps)}>
                Restore step
              </button>
            </>
          )}
        </p>
        {!editedStep && <ActionError error={replan.error} />}
      </JobPlan>
      {editedStep && editedIndex !== null && (
        <JobStepDialog
          number={editedIndex + 1}
          step={editedStep}
          busy={replan.isPending}
          error={replan.error}
          onSubmit={(stepArgs) => submit(steps.with(editedIndex, { ...editedStep, args: stepArgs }))}
          onClose={() => setEditor(null)}
        />
      )}
    </>
  )
}
