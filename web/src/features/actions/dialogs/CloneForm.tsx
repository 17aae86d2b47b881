import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { NewVmidInput, readName, readNewVmid } from './guestFields.tsx'
import {
  getStorages,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  StorageSelect,
  useNodes,
} from './pickers.tsx'
import type { GuestFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

export function CloneForm({ cluster, guest, onClose }: GuestFormProps) {
  const form = useFormModel({ name: `${guest.name}-clone`, target_node: guest.node, full: true })
  const nodes = useNodes(cluster)
  const node = readNode(form, 'target_node', nodes)
  const options = useProvisioningOptions(cluster, node)
  const storages = getStorages(options.data, guest.type === 'vm' ? 'images' : 'rootdir')
  const isFull = form.flag('full')
  const request = {
    title: `Clone ${formatGuest(guest)}`,
    tool: 'clone_guest',
    args: {
      guest: guest.vmid,
      name: readName(form),
      new_vmid: readNewVmid(form),
      target_node: node === guest.node ? undefined : node,
      full: isFull,
      storage: isFull ? readStorage(form, storages, true) : undefined,
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Clone" onClose={onClose}>
      <div className="field-row action-wide-first">
        <TextInput name="name" label="Name" />
        <NewVmidInput options={options.data} />
      </div>
      <NodeSelect name="target_node" nodes={nodes} />
      <OptionsProblems query={options} />
      {guest.template && (
        <CheckboxInput
          name="full"
          label="Full clone"
          hint="A linked clone needs less space but depends on the template."
        />
      )}
      {isFull && <StorageSelect storages={storages} defaultLabel="Same as source" />}
    </ActionForm>
  )
}
