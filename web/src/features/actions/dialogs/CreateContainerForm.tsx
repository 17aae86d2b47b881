import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { TextInput } from '../form/inputs.tsx'
import { DownloadButton } from './DownloadForm.tsx'
import {
  AddressFields,
  BridgeFields,
  MAX_VLAN,
  NewVmidInput,
  PasswordInput,
  readAddress,
  readCredentials,
  readName,
  readNewVmid,
  readSize,
  SizeFields,
  SshKeysInput,
  StartFields,
} from './guestFields.tsx'
import {
  getStorages,
  MediaSelect,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  requireOptions,
  StorageSelect,
  suggestNode,
  useNodes,
} from './pickers.tsx'
import type { ProvisioningFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

export function CreateContainerForm({ cluster, onClose, ...defaults }: ProvisioningFormProps) {
  const nodes = useNodes(cluster)
  const form = useFormModel({
    node: defaults.node ?? suggestNode(nodes),
    storage: defaults.storage ?? '',
    template: defaults.volume ?? '',
    cores: '1',
    memory_mib: '0.5',
    disk_gib: '8',
    bridge: 'vmbr0',
    addressing: 'dhcp',
    start: true,
  })
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  requireOptions(form, options)
  const { templates = [], bridges = [] } = options.data ?? {}
  const storages = getStorages(options.data, 'rootdir')
  const volumes = templates.map(({ volume }) => volume)
  const template = form.required(form.choice('template', volumes), 'Download a template first.')
  const name = readName(form)
  const request = {
    title: `Create container ${name}`,
    tool: 'create_container',
    args: {
      node,
      name,
      template,
      new_vmid: readNewVmid(form),
      storage: readStorage(form, storages),
      ...readSize(form),
      ...readCredentials(form),
      bridge: form.choice(
        'bridge',
        bridges.map((bridge) => bridge.name),
      ),
      vlan: form.integer('vlan', 1, MAX_VLAN),
      ...readAddress(form),
      onboot: form.flag('onboot'),
      start: form.flag('start'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Create container" onClose={onClose}>
      <div className="field-row">
        <TextInput name="name" label="Name" autoFocus />
        <PasswordInput label="Root password" />
      </div>
      <div className="field-row action-wide-first">
        <NodeSelect name="node" nodes={nodes} />
        <NewVmidInput options={options.data} />
      </div>
      <OptionsProblems query={options} />
      <MediaSelect name="template" label="Template" media={templates} />
      <DownloadButton cluster={cluster} node={node} content="vztmpl" label="Download template" />
      <StorageSelect storages={storages} />
      <SizeFields />
      <BridgeFields bridges={bridges} />
      <AddressFields form={form} />
      <SshKeysInput />
      <StartFields />
    </ActionForm>
  )
}
