import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { ToolView } from '../../contract/rest.gen.ts'
import { ActionError } from '../actions/ActionError.tsx'
import { planToolCall } from '../actions/api.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { AllowChangesButton } from '../actions/permissions/AllowChangesButton.tsx'
import { describeRefusedPlan } from '../actions/permissions/denialMessages.ts'
import { isPermitted } from '../actions/permissions/isPermitted.ts'
import { runTool } from '../actions/runs/runTool.ts'
import type { ToolRequest } from '../actions/store.ts'
import { useTools } from '../actions/useTools.ts'
import { ArgumentFields } from './ArgumentFields.tsx'
import { asSchema, type FormValues, formatDescription, toFormValues, toToolArguments } from './schema.ts'

interface Props {
  readonly name: string
  /** Names the action and its object. */
  readonly label: string | null
  /** The initial values, which may be incomplete. */
  readonly args: unknown
  readonly onClose: () => void
}

/** An ID that the caller has looked up means nothing to a user, so the dialog names its object instead. */
const hasId = (args: unknown) => typeof args === 'object' && args !== null && 'id' in args

/** A form for any tool, generated from its schema. Submitting it leads to the usual plan and approval. */
export function ToolDialog({ name, label, args, onClose }: Props) {
  const { data: tools, error } = useTools()
  const tool = tools?.find((candidate) => candidate.name === name)
  return (
    <TitledDialog title={label && hasId(args) ? label : formatToolName(name)} onClose={onClose}>
      {tool && <ToolDialogForm tool={tool} args={args} onClose={onClose} />}
      {!tool && !error && <p className="dim">{tools ? 'This action is not available.' : 'Loading…'}</p>}
      <ActionError error={error} />
    </TitledDialog>
  )
}

function ToolDialogForm({
  tool,
  args,
  onClose,
}: { readonly tool: ToolView } & Omit<Props, 'name' | 'label'>) {
  const schema = asSchema(tool.schema)
  const [values, setValues] = useState(() => toFormValues(schema, (args ?? {}) as FormValues))
  const title = formatToolName(tool.name)
  // A refusal is shown here, where the values can still be corrected.
  const check = useMutation({
    mutationFn: (request: ToolRequest) => planToolCall(request),
    onSuccess: (preview, request) => {
      if (isPermitted(preview)) {
        onClose()
        void runTool(request)
      }
    },
  })
  const refusal = check.data && !isPermitted(check.data) && describeRefusedPlan(check.data, tool.name)
  return (
    <Form
      submitLabel={title}
      busyLabel="Checking…"
      busy={check.isPending}
      onSubmit={() => check.mutate({ title, tool: tool.name, args: toToolArguments(schema, values) })}
      // Beside "Cancel reminder", a button "Cancel" would be ambiguous.
      onCancel={tool.name.startsWith('cancel_') ? undefined : onClose}
    >
      <ErrorMessage error={refusal} />
      {check.data?.cause === 'settingFamilyOff' && (
        <div>
          <AllowChangesButton cluster={values.cluster || undefined} />
        </div>
      )}
      <ActionError error={check.error} />
      <p className="dim">{formatDescription(tool.description)}</p>
      <ArgumentFields
        tool={tool.name}
        schema={schema}
        hidden={hasId(args) ? ['id'] : []}
        values={values}
        onChange={setValues}
      />
    </Form>
  )
}
