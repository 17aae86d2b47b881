import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import type { ToolRequest } from '../store.ts'
import { ProtectedInputs } from './ProtectedInputs.tsx'
import { getIncluded, useProtectedTargets } from './protectedTargets.ts'

interface Props {
  readonly request: ToolRequest
  readonly onClose: () => void
}

/** Replaces the confirmation of an action on a node that is protected, or runs a protected guest. */
export function IncludeProtectedDialog({ request, onClose }: Props) {
  const form = useFormModel({})
  const targets = useProtectedTargets(String(request.args.cluster), [String(request.args.node)])
  const args = { ...request.args, include_protected: getIncluded(form, targets) }
  return (
    <TitledDialog title={request.title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ ...request, args }}
        submitLabel={request.title}
        danger
        onClose={onClose}
      >
        <ProtectedInputs targets={targets} />
      </ActionForm>
    </TitledDialog>
  )
}
