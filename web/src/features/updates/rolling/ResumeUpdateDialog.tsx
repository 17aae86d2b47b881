import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { RollingUpdate } from '../../../contract/rest.gen.ts'
import { DeleteSnapshotsInput } from '../../actions/dialogs/DeleteSnapshotsInput.tsx'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { useFormModel } from '../../actions/form/FormModel.ts'

interface Props {
  readonly update: RollingUpdate
  readonly name: string
  readonly onClose: () => void
}

export function ResumeUpdateDialog({ update, name, onClose }: Props) {
  const form = useFormModel({ delete_snapshots: update.choices.deleteSnapshots === true })
  const title = `Resume the rolling update of ${name}`
  const args = { delete_snapshots: form.flag('delete_snapshots'), cluster: update.cluster }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: 'resume_rolling_update', args }}
        submitLabel="Resume update"
        onClose={onClose}
      >
        {update.choices.reboot === false ? <p>The guests stay on their nodes.</p> : <DeleteSnapshotsInput />}
      </ActionForm>
    </TitledDialog>
  )
}
