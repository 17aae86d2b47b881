import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { DeletedGuest } from '../../../contract/rest.gen.ts'
import {
  getStorages,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  StorageSelect,
  useNodes,
} from '../../actions/dialogs/pickers.tsx'
import { useProvisioningOptions } from '../../actions/dialogs/queries.ts'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { useFormModel } from '../../actions/form/FormModel.ts'
import { formatGuest } from '../../actions/resourceActions.ts'

interface Props {
  readonly guest: DeletedGuest
  readonly onClose: () => void
}

export function RestoreDeletedDialog({ guest, onClose }: Props) {
  const { id, cluster } = guest
  const nodes = useNodes(cluster)
  const form = useFormModel({ node: guest.node })
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  const storages = getStorages(options.data, guest.type === 'vm' ? 'images' : 'rootdir')
  const title = `Restore ${formatGuest(guest)}`
  const args = { id, node, storage: readStorage(form, storages, true), cluster }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: 'restore_deleted_guest', args }}
        submitLabel="Restore guest"
        onClose={onClose}
      >
        <NodeSelect name="node" nodes={nodes} />
        <OptionsProblems query={options} />
        <StorageSelect storages={storages} defaultLabel="Same as in the backup" />
      </ActionForm>
    </TitledDialog>
  )
}
