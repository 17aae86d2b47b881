import { useState } from 'react'
import { SegmentedControl } from '../../../components/forms/SegmentedControl.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { type FormModel, useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, SelectInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { isRunFinished } from '../store.ts'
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
import { IsoSources, useIsoUpload } from './IsoSources.tsx'
import { OperatingSystemFields, readOperatingSystem } from './operatingSystemFields.tsx'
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

const sources = ['ISO image', 'Cloud image', 'VM template'] as const

const AS_TEMPLATE = 'As in template'

export function CreateVmForm(props: ProvisioningFormProps) {
  const initialSource = props.volume?.includes(':import/') ? 'Cloud image' : 'ISO image'
  const [source, setSource] = useState<(typeof sources)[number]>(initialSource)
  const mediaSource = source === 'ISO image' ? 'iso' : 'image'
  return (
    <>
      <div className="action-sections">
        <SegmentedControl label="Source" value={source} options={sources} onChange={setSource} />
      </div>
      {source === 'VM template' ? (
        <FromTemplateForm {...props} />
      ) : (
        <FromMediaForm {...props} source={mediaSource} />
      )}
    </>
  )
}

const readCloudInit = (form: FormModel) => ({
  user: form.text('user'),
  ...readCredentials(form),
  ...readAddress(form),
})

function CloudInitFields({
  form,
  defaultLabel,
}: {
  readonly form: FormModel
  readonly defaultLabel?: string
}) {
  return (
    <>
      <AddressFields form={form} defaultLabel={defaultLabel} />
      <div className="field-row">
        <TextInput name="user" label="Cloud-init user" placeholder={defaultLabel ?? 'Image default'} />
        <PasswordInput label="Password" />
      </div>
      <SshKeysInput />
    </>
  )
}

function FromMediaForm({
  cluster,
  source,
  onClose,
  ...defaults
}: ProvisioningFormProps & { source: 'iso' | 'image' }) {
  const nodes = useNodes(cluster)
  const form = useFormModel({
    node: defaults.node ?? suggestNode(nodes),
    storage: defaults.storage ?? '',
    [source]: defaults.volume ?? '',
    cores: '2',
    memory_mib: '2',
    disk_gib: '32',
    bridge: 'vmbr0',
    addressing: 'dhcp',
    start: true,
  })
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  requireOptions(form, options)
  const { isos = [], driverIsos = [], images = [], bridges = [] } = options.data ?? {}
  const isIso = source === 'iso'
  const media = isIso ? isos.filter(({ volume }) => !driverIsos.includes(volume)) : images
  const { upload, setStarted } = useIsoUpload(form, media)
  if (isIso && upload && (!isRunFinished(upload) || options.isFetching)) {
    form.prompts.push('Waiting for the upload…')
  }
  const volumes = media.map(({ volume }) => volume)
  const volume = form.required(
    form.choice(source, volumes),
    isIso ? 'Upload or download an ISO image first.' : 'Download an image first.',
  )
  const selected = media.find((file) => file.volume === volume)
  const os = isIso ? readOperatingSystem(form, options.data, selected) : undefined
  const storages = getStorages(options.data, 'images')
  const name = readName(form)
  const request = {
    title: `Create VM ${name}`,
    tool: 'create_vm',
    args: {
      node,
      name,
      [source]: volume,
      ...os?.args,
      new_vmid: readNewVmid(form),
      storage: readStorage(form, storages),
      ...readSize(form),
      bridge: form.choice(
        'bridge',
        bridges.map((bridge) => bridge.name),
      ),
      vlan: form.integer('vlan', 1, MAX_VLAN),
      ...(!isIso && readCloudInit(form)),
      onboot: form.flag('onboot'),
      start: form.flag('start'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Create VM" onClose={onClose}>
      <div className="field-row">
        <TextInput name="name" label="Name" />
        <NewVmidInput options={options.data} />
      </div>
      <NodeSelect name="node" nodes={nodes} />
      <OptionsProblems query={options} />
      <MediaSelect name={source} label="Image" media={media} />
      {isIso ? (
        <>
          <IsoSources cluster={cluster} node={node} upload={upload} onUploadStarted={setStarted} />
          <OperatingSystemFields
            cluster={cluster}
            node={node}
            options={options.data}
            iso={selected}
            system={os?.system}
          />
        </>
      ) : (
        <DownloadButton cluster={cluster} node={node} content="import" label="Download image" />
      )}
      <StorageSelect storages={storages} />
      <SizeFields />
      <BridgeFields bridges={bridges} />
      {!isIso && <CloudInitFields form={form} />}
      <StartFields />
    </ActionForm>
  )
}

function FromTemplateForm({ cluster, onClose, ...defaults }: ProvisioningFormProps) {
  const nodes = useNodes(cluster)
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const templates = [...(guests?.values() ?? [])].filter((guest) => guest.template && guest.type === 'vm')
  const form = useFormModel({
    target_node: defaults.node ?? templates[0]?.node ?? '',
    full: true,
    start: true,
  })
  const vmids = templates.map(({ vmid }) => String(vmid))
  const template = form.required(form.choice('template', vmids), 'This cluster has no VM template.')
  const node = readNode(form, 'target_node', nodes)
  const options = useProvisioningOptions(cluster, node)
  const bridges = options.data?.bridges ?? []
  const storages = getStorages(options.data, 'images')
  const isFull = form.flag('full')
  const name = readName(form)
  const request = {
    title: `Create VM ${name}`,
    tool: 'create_vm_from_template',
    args: {
      template: Number(template),
      name,
      target_node: node,
      new_vmid: readNewVmid(form),
      full: isFull,
      storage: isFull ? readStorage(form, storages, true) : undefined,
      ...readSize(form),
      bridge: form.choice('bridge', ['', ...bridges.map((bridge) => bridge.name)]) || undefined,
      vlan: form.integer('vlan', 1, MAX_VLAN),
      ...readCloudInit(form),
      onboot: form.flag('onboot'),
      start: form.flag('start'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Create VM" onClose={onClose}>
      <div className="field-row">
        <TextInput name="name" label="Name" />
        <NewVmidInput options={options.data} />
      </div>
      <SelectInput
        name="template"
        label="Template"
        placeholder={template ? undefined : 'No VM templates'}
        options={templates.map((row) => [String(row.vmid), `${formatGuest(row)} on ${row.node}`] as const)}
      />
      <NodeSelect name="target_node" nodes={nodes} />
      <OptionsProblems query={options} />
      <CheckboxInput
        name="full"
        label="Full clone"
        hint="A linked clone needs less space but depends on the template."
      />
      {isFull && <StorageSelect storages={storages} defaultLabel={AS_TEMPLATE} />}
      <SizeFields placeholder={AS_TEMPLATE} />
      <BridgeFields bridges={bridges} defaultLabel={AS_TEMPLATE} />
      <CloudInitFields form={form} defaultLabel={AS_TEMPLATE} />
      <StartFields />
    </ActionForm>
  )
}
