import { type FormModel, type FormValues, useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput } from '../../form/inputs.tsx'
import {
  type Device,
  describeDevice,
  getNetworkInterfaces,
  hasCloudInit,
  parseProperties,
  type Settings,
} from '../guestConfig.ts'
import { AddressFields, BridgeFields, MAX_VLAN, readAddress } from '../guestFields.tsx'
import { OptionsProblems } from '../pickers.tsx'
import { useProvisioningOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { type DeviceOption, NEW_DEVICE, NO_CHANGE_PROMPT, type SectionProps } from './sectionProps.ts'

export const listInterfaces = (settings: Settings): readonly DeviceOption[] => [
  ...getNetworkInterfaces(settings).map((device) => ({
    value: device.key,
    label: device.key,
    detail: describeDevice(device),
  })),
  { value: NEW_DEVICE, label: 'New interface' },
]

function getValues({ guest, settings }: SectionProps, device: Device | undefined): FormValues {
  const properties = device?.properties ?? {}
  // A VM's address is a cloud-init setting with the interface's number.
  const cloudInit = device && settings[device.key.replace('net', 'ipconfig')]
  const { ip = '', gw = '' } = guest.type === 'vm' ? parseProperties(cloudInit) : properties
  const isStatic = ip.includes('/')
  const dynamicMode = ip === 'dhcp' ? 'dhcp' : ''
  return {
    bridge: properties.bridge ?? '',
    vlan: properties.tag ?? '',
    firewall: !device || properties.firewall === '1',
    connected: properties.link_down !== '1',
    addressing: isStatic ? 'static' : dynamicMode,
    ip_address: isStatic ? ip : '',
    gateway: gw,
    remove: false,
  }
}

/** Reads only the edited fields. The address and the gateway are always sent together. */
function readChanges(form: FormModel): Record<string, unknown> {
  const isAddressChanged = ['addressing', 'ip_address', 'gateway'].some((name) => form.isChanged(name))
  const changes = {
    ...(form.isChanged('bridge') && { bridge: form.text('bridge') }),
    ...(form.isChanged('vlan') && { vlan: form.integer('vlan', 1, MAX_VLAN) ?? 0 }),
    ...(form.isChanged('firewall') && { firewall: form.flag('firewall') }),
    ...(form.isChanged('connected') && { connected: form.flag('connected') }),
    ...(isAddressChanged && readAddress(form)),
  }
  if (Object.values(changes).every((value) => value === undefined)) {
    form.prompts.push(NO_CHANGE_PROMPT)
  }
  return changes
}

/** Changes, adds or removes a network interface. */
export function NetworkForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const device = getNetworkInterfaces(settings).find(({ key }) => key === section.device)
  const form = useFormModel(getValues(section, device), draft)
  const options = useProvisioningOptions(cluster, guest.node)
  const target = { device: device?.key }
  const removeCheckbox = device && <CheckboxInput key="remove" name="remove" label={`Remove ${device.key}`} />

  if (form.flag('remove')) {
    return (
      <SectionForm
        section={section}
        form={form}
        title={`Remove ${device?.key} from`}
        tool="remove_network_interface"
        args={target}
        submitLabel="Remove interface"
        danger
      >
        {removeCheckbox}
      </SectionForm>
    )
  }

  const bridges = [...(options.data?.bridges ?? [])]
  const current = device?.properties.bridge
  if (current && !bridges.some(({ name }) => name === current)) {
    bridges.unshift({ name: current, vnet: false, cidr: null, comment: null })
  }
  if (!device) {
    const names = bridges.map(({ name }) => name)
    form.required(form.choice('bridge', names), 'Select a bridge.')
  }
  const hasAddress = getValues(section, device).addressing !== ''
  return (
    <SectionForm
      section={section}
      form={form}
      title={device ? `Change ${device.key} of` : 'Add an interface to'}
      tool="set_network_interface"
      args={{ ...target, ...readChanges(form) }}
      submitLabel={device ? 'Save' : 'Add interface'}
    >
      <OptionsProblems query={options} />
      <BridgeFields bridges={bridges} defaultLabel={device && !current ? 'None' : undefined} />
      {(guest.type !== 'vm' || hasCloudInit(settings)) && (
        <AddressFields form={form} defaultLabel={hasAddress ? undefined : 'Not configured'} />
      )}
      <div className="field-row">
        <CheckboxInput name="connected" label="Connected" />
        <CheckboxInput name="firewall" label="Firewall" />
      </div>
      {removeCheckbox}
    </SectionForm>
  )
}
