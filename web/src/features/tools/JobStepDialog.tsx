import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { ActionError } from '../actions/ActionError.tsx'
import type { ToolCallRequest } from '../actions/api.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { useTools } from '../actions/useTools.ts'
import { SchemaFields } from './SchemaFields.tsx'
import { applyFormEdits, asSchema, type JsonSchema, toFormValues } from './schema.ts'
import './tools.css'

interface Props {
  readonly number: number
  readonly step: ToolCallRequest
  readonly busy: boolean
  /** Why the gate refused the edit. */
  readonly error: unknown
  readonly onSubmit: (args: ToolCallRequest['args']) => void
  readonly onClose: () => void
}

/** Edits the arguments of one step of a job, in the form that is generated from its tool's schema. */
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
  // The arguments that the step uses come first. A job cannot store a password.
  const isUsed = (name: string) => Number(name !== 'cluster' && (step.args[name] ?? null) !== null)
  const properties = Object.fromEntries(
    Object.entries(schema.properties ?? {})
      .filter(([name]) => name !== 'password')
      .sort(([a], [b]) => isUsed(b) - isUsed(a)),
  )
  return (
    <Form
      submitLabel="Review new plan"
      busyLabel="Planning…"
      busy={busy}
      onSubmit={() => onSubmit(applyFormEdits(schema, step.args, values))}
      onCancel={onClose}
    >
      <SchemaFields schema={{ ...schema, properties }} values={values} onChange={setValues} />
      <ActionError error={error} />
    </Form>
  )
}
