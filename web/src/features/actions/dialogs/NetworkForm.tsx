import { useState } from 'react'
import { OptionList } from '../../../components/OptionList.tsx'
import { ActionForm } from '../form/ActionForm.tsx'
import { type FormModel, type FormValues, useFormModel } from '../form/FormModel.ts'
import { CheckboxInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import {
  type Device,
  getNetworkInterfaces,
  hasCloudInit,
  parseProperties,
  type Settings,
} from './guestConfig.ts'
import { AddressFields, BridgeFields, MAX_VLAN, readAddress } from './guestFields.tsx'
import { OptionsProblems } from './pickers.tsx'
import type { GuestFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

const NEW_INTERFACE = 'new'

type Props = GuestFormProps & { readonly settings: Settings }

const toOption = ({ key, properties: { bridge, tag } }: Device) => ({
  value: key,
  label: key,
  detail: [bridge, tag && `VLAN ${tag}`].filter(Boolean).join(', '),
})

/** Changes, adds or removes a network interface. */
export function NetworkForm(props: Props) {
  const devices = getNetworkInterfaces(props.settings)
  const [selected, setSelected] = useState(devices[0]?.key ?? NEW_INTERFACE)
  return (
    <>
      <div className="action-sections">
        <OptionList
          label="Interface"
          value={selected}
          options={[...devices.map(toOption), { value: NEW_INTERFACE, label: 'New interface' }]}
          onChange={setSelected}
        />
      </div>
      <InterfaceForm key={selected} {...props} device={devices.find(({ key }) => key === selected)} />
    </>
  )
}

function getValues({ guest, settings }: Props, device: Device | undefined): FormValues {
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
    form.prompts.push('Change a setting to see the plan.')
  }
  return changes
}

function InterfaceForm({ device, ...props }: Props & { readonly device: Device | undefined }) {
  const { cluster, guest, settings, onClose } = props
  const form = useFormModel(getValues(props, device))
  const options = useProvisioningOptions(cluster, guest.node)
  const target = { guest: guest.vmid, device: device?.key, cluster }
  const removeCheckbox = device && <CheckboxInput key="remove" name="remove" label={`Remove ${device.key}`} />

  if (form.flag('remove')) {
    const title = `Remove ${device?.key} from ${formatGuest(guest)}`
    const request = { title, tool: 'remove_network_interface', args: target }
    return (
      <ActionForm form={form} request={request} submitLabel="Remove interface" danger onClose={onClose}>
        {removeCheckbox}
      </ActionForm>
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
  const request = {
    title: device
      ? `Change ${device.key} of ${formatGuest(guest)}`
      : `Add an interface to ${formatGuest(guest)}`,
    tool: 'set_network_interface',
    args: { ...target, ...readChanges(form) },
  }
  const hasAddress = getValues(props, device).addressing !== ''
  return (
    <ActionForm
      form={form}
      request={request}
      submitLabel={device ? 'Save' : 'Add interface'}
      onClose={onClose}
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
    </ActionForm>
  )
}
