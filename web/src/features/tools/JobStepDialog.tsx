import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { ActionError } from '../actions/ActionError.tsx'
import type { ToolCallRequest } from '../actions/api.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { useTools } from '../actions/useTools.ts'
import { ArgumentFields } from './ArgumentFields.tsx'
import { applyFormEdits, asSchema, type JsonSchema, toFormValues } from './schema.ts'

/** A job cannot store a password. */
const HIDDEN = ['password']

interface Props {
  readonly number: number
  readonly step: ToolCallRequest
  readonly busy: boolean
  /** Why the gate refused the edit. */
  readonly error: unknown
  readonly onSubmit: (args: ToolCallRequest['args']) => void
  readonly onClose: () => void
}

/** Edits the arguments of one step of a job, in the form that schedules also use. */
export function JobStepDialog(props: Props) {
  const { number, step, onClose } = props
  const tools = useTools()
  return (
    <TitledDialog title={`Edit step ${number}: ${formatToolName(step.tool)}`} onClose={onClose}>
      <QueryBoundary subject="the action" query={tools}>
        {(items) => {
          const tool = items.find(({ name }) => name === step.tool)
          return tool ? (
            <StepForm {...props} schema={asSchema(tool.schema)} />
          ) : (
            <p className="dim">This action is not available.</p>
          )
        }}
      </QueryBoundary>
    </TitledDialog>
  )
}

function StepForm({ schema, step, busy, error, onSubmit, onClose }: Props & { readonly schema: JsonSchema }) {
  const [values, setValues] = useState(() => toFormValues(schema, step.args))
  return (
    <Form
      submitLabel="Review new plan"
      busyLabel="Planning…"
      busy={busy}
      onSubmit={() => onSubmit(applyFormEdits(schema, step.args, values))}
      onCancel={onClose}
    >
      <ArgumentFields tool={step.tool} schema={schema} hidden={HIDDEN} values={values} onChange={setValues} />
      <ActionError error={error} />
    </Form>
  )
}
