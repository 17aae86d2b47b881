import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, SelectInput, TextInput } from '../../form/inputs.tsx'
import { describeDevice, findDevices, isBindMount, type Settings } from '../guestConfig.ts'
import { useHardwareOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { type DeviceOption, NEW_DEVICE, type SectionProps } from './sectionProps.ts'

/** Not a valid name of a mapping. */
const UNMAPPED = '*'

const VM_TYPES = [
  ['usb', 'USB device'],
  ['pci', 'PCI device'],
] as const

const CONTAINER_TYPES = [
  ['bind_mount', 'Folder of the node (bind mount)'],
  ['device_node', 'Device of the node'],
] as const

export const listDevices = (settings: Settings): readonly DeviceOption[] => [
  ...[
    ...findDevices(settings, /^(usb|hostpci|dev)\d+$/),
    ...findDevices(settings, /^mp\d+$/).filter(isBindMount),
  ].map((device) => ({
    value: device.key,
    label: device.key,
    detail: describeDevice(device),
  })),
  { value: NEW_DEVICE, label: 'New device' },
]

/** Passes a device or folder of the node through, or removes a device. */
export function DevicesForm(section: SectionProps) {
  if (section.device !== NEW_DEVICE) {
    return <RemoveDeviceForm {...section} />
  }
  return section.guest.type === 'vm' ? <VmDeviceForm {...section} /> : <ContainerDeviceForm {...section} />
}

function RemoveDeviceForm(section: SectionProps) {
  const { device } = section
  const form = useFormModel({})
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Remove ${device} from`}
      tool="remove_device"
      args={{ device }}
      submitLabel="Remove device"
      danger
    >
      <p>To use another device, remove this one and add a new one.</p>
    </SectionForm>
  )
}

function VmDeviceForm(section: SectionProps) {
  const { cluster, guest, draft } = section
  const form = useFormModel({ type: 'usb', mapping: '', host: '' }, draft)
  const options = useHardwareOptions(cluster, guest.node)
  const type = form.raw('type')
  const mappings = options.data?.mappings.filter((mapping) => mapping.type === type) ?? []
  const usable = mappings.filter(({ available }) => available).map(({ name }) => name)
  const mapping = form.choice('mapping', [...usable, UNMAPPED])
  const isUnmapped = mapping === UNMAPPED
  const args = isUnmapped
    ? { type, host: form.required(form.text('host'), 'Enter the device’s address.') }
    : { type, mapping }
  const choices = mappings.map(({ name, description, available }) => {
    const detail = available ? description : `not on ${guest.node}`
    return { value: name, label: detail ? `${name} (${detail})` : name, disabled: !available }
  })
  return (
    <SectionForm
      section={section}
      form={form}
      title="Add a device to"
      tool="add_device"
      args={args}
      submitLabel="Add device"
    >
      <ErrorMessage error={options.error} />
      <SelectInput name="type" label="Type" options={VM_TYPES} />
      <SelectInput
        name="mapping"
        label="Resource mapping"
        hint="Create mappings in Proxmox under Datacenter → Resource Mappings."
        options={[...choices, { value: UNMAPPED, label: 'None (needs root@pam)' }]}
      />
      {isUnmapped && (
        <TextInput
          name="host"
          label="Address on the node"
          placeholder={type === 'usb' ? '1a86:7523' : '0000:01:00.0'}
        />
      )}
    </SectionForm>
  )
}

function ContainerDeviceForm(section: SectionProps) {
  const form = useFormModel({ type: 'bind_mount', host: '', mount_path: '', read_only: false }, section.draft)
  const type = form.raw('type')
  const isFolder = type === 'bind_mount'
  const args = {
    type,
    host: form.required(form.text('host'), 'Enter the path on the node.'),
    mount_path: isFolder ? form.required(form.text('mount_path'), 'Enter a mount path.') : undefined,
    read_only: isFolder ? form.flag('read_only') : undefined,
  }
  return (
    <SectionForm
      section={section}
      form={form}
      title="Add a device to"
      tool="add_device"
      args={args}
      submitLabel="Add device"
    >
      <SelectInput
        name="type"
        label="Type"
        options={CONTAINER_TYPES}
        hint="If root must allow it first, the plan shows the command to run."
      />
      <TextInput
        name="host"
        label="Path on the node"
        placeholder={isFolder ? '/tank/media' : '/dev/dri/renderD128'}
      />
      {isFolder && <TextInput name="mount_path" label="Mount path" placeholder="/mnt/media" />}
      {isFolder && <CheckboxInput name="read_only" label="Read-only" />}
    </SectionForm>
  )
}
