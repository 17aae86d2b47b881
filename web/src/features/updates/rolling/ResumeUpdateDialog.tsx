import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { RollingUpdate } from '../../../contract/rest.gen.ts'
import { ProtectedInputs } from '../../actions/dialogs/ProtectedInputs.tsx'
import { getIncluded, useProtectedTargets } from '../../actions/dialogs/protectedTargets.ts'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { useFormModel } from '../../actions/form/FormModel.ts'

interface Props {
  readonly update: RollingUpdate
  readonly name: string
  readonly onClose: () => void
}

export function ResumeUpdateDialog({ update, name, onClose }: Props) {
  const form = useFormModel({})
  const title = `Resume the rolling update of ${name}`
  const unfinished = update.nodes.filter(({ state }) => state === 'pending' || state === 'inProgress')
  const targets = useProtectedTargets(
    update.cluster,
    unfinished.map((node) => node.name),
  )
  const args = {
    include_protected: getIncluded(form, targets),
    cluster: update.cluster,
  }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: 'resume_rolling_update', args }}
        submitLabel="Resume update"
        onClose={onClose}
      >
        {update.choices.reboot === false && <p>The guests stay on their nodes.</p>}
        <ProtectedInputs targets={targets} />
      </ActionForm>
    </TitledDialog>
  )
}
