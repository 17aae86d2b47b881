import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { PowerReadiness } from '../../contract/rest.gen.ts'
import { ProtectedInputs } from '../actions/dialogs/ProtectedInputs.tsx'
import { getIncluded } from '../actions/dialogs/protectedTargets.ts'
import { ActionForm } from '../actions/form/ActionForm.tsx'
import { useFormModel } from '../actions/form/FormModel.ts'
import { SelectInput } from '../actions/form/inputs.tsx'

interface Props {
  readonly cluster: string
  readonly name: string
  readonly readiness: PowerReadiness
  readonly onClose: () => void
}

export function ShutdownDialog({ cluster, name, readiness, onClose }: Props) {
  const form = useFormModel({ node: '' })
  const node = form.text('node')
  const targets = readiness.protected.filter((target) => target.isRunning && (!node || target.node === node))
  const request = {
    title: `Shut down ${node ?? name}`,
    tool: node ? 'shutdown_node' : 'shutdown_cluster',
    args: { node, include_protected: getIncluded(form, targets), cluster },
  }

  return (
    <TitledDialog title={request.title} onClose={onClose}>
      <ActionForm
        form={form}
        request={request}
        submitLabel={node ? 'Shut down node' : 'Shut down cluster'}
        danger
        onClose={onClose}
      >
        <SelectInput
          name="node"
          label="Nodes"
          options={[
            { value: '', label: 'All nodes' },
            ...readiness.nodes.map((other) => ({ value: other.name, label: other.name })),
          ]}
        />
        <ProtectedInputs targets={targets} />
      </ActionForm>
    </TitledDialog>
  )
}
