import type { BridgeOption, ProvisioningChoices } from '../../../contract/rest.gen.ts'
import type { FormModel } from '../form/FormModel.ts'
import { CheckboxInput, NumberInput, SelectInput, TextAreaInput, TextInput } from '../form/inputs.tsx'

export const MIN_MEMORY_MIB = 16
export const MAX_MEMORY_MIB = 8_388_608
export const MAX_CORES = 512
export const MAX_DISK_GIB = 16_384
export const MAX_VLAN = 4_094

const HOSTNAME = /^(?=.{1,63}$)[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*$/i
const OCTET = '(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)'
const IPV4 = new RegExp(`^${OCTET}(\\.${OCTET}){3}$`)
const IPV4_CIDR = new RegExp(`^${OCTET}(\\.${OCTET}){3}/(3[0-2]|[12]?\\d)$`)

export const readName = (form: FormModel) =>
  form.required(
    form.matching(
      'name',
      HOSTNAME,
      'Use up to 63 letters, digits, dots and dashes; start and end with a letter or digit.',
    ),
    'Enter a name.',
  )

export const readNewVmid = (form: FormModel) => form.integer('new_vmid', 100, 999_999_999)

export function NewVmidInput({ options }: { readonly options: ProvisioningChoices | undefined }) {
  const placeholder = options?.nextVmid ? `Next free (${options.nextVmid})` : 'Next free'
  return <NumberInput name="new_vmid" label="ID" placeholder={placeholder} />
}

export const readSize = (form: FormModel) => ({
  cores: form.integer('cores', 1, MAX_CORES),
  memory_mib: form.mebibytes('memory_mib', MIN_MEMORY_MIB, MAX_MEMORY_MIB),
  disk_gib: form.integer('disk_gib', 1, MAX_DISK_GIB),
})

export function SizeFields({ placeholder }: { readonly placeholder?: string | undefined }) {
  return (
    <div className="field-row action-sizes">
      <NumberInput name="cores" label="Cores" placeholder={placeholder} />
      <NumberInput name="memory_mib" label="Memory (GiB)" placeholder={placeholder} />
      <NumberInput name="disk_gib" label="Disk (GiB)" placeholder={placeholder} />
    </div>
  )
}

export function readCredentials(form: FormModel) {
  const password = form.raw('password')
  if (password !== '' && (password.length < 5 || password.length > 256)) {
    form.errors.set('password', 'Enter 5 to 256 characters.')
  }
  const keys = form.list('ssh_public_keys', /\n/)
  return { password: password || undefined, ssh_public_keys: keys.length > 0 ? keys : undefined }
}

export const PasswordInput = ({ label }: { readonly label: string }) => (
  <TextInput name="password" label={label} type="password" autoComplete="new-password" />
)

export const SshKeysInput = () => (
  <TextAreaInput
    name="ssh_public_keys"
    label="SSH public keys"
    hint="One per line."
    rows={2}
    spellCheck={false}
  />
)

interface BridgeFieldsProps {
  readonly bridges: readonly BridgeOption[]
  /** The label of the empty option. */
  readonly defaultLabel?: string | undefined
}

export function BridgeFields({ bridges, defaultLabel }: BridgeFieldsProps) {
  const options = bridges.map(({ name, vnet, cidr, comment }) => {
    const details = [vnet && 'SDN', cidr, comment?.trim()].filter(Boolean).join(', ')
    return { value: name, label: details ? `${name} (${details})` : name }
  })
  return (
    <div className="field-row action-wide-first">
      <SelectInput
        name="bridge"
        label="Bridge"
        options={defaultLabel ? [{ value: '', label: defaultLabel }, ...options] : options}
      />
      <NumberInput name="vlan" label="VLAN tag" placeholder="None" />
    </div>
  )
}

/** Reads the IPv4 fields. `addressing` is `dhcp`, `static`, or empty to leave the address as it is. */
export function readAddress(form: FormModel): {
  ip_address?: string | undefined
  gateway?: string | undefined
} {
  if (form.raw('addressing') !== 'static') {
    return { ip_address: form.text('addressing') }
  }
  return {
    ip_address: form.required(
      form.matching('ip_address', IPV4_CIDR, 'Enter an address with a prefix, such as 192.168.1.20/24.'),
      'Enter an IP address.',
    ),
    gateway: form.matching('gateway', IPV4, 'Enter an IPv4 address, such as 192.168.1.1.'),
  }
}

interface AddressFieldsProps {
  readonly form: FormModel
  /** The label of the option that leaves the address as it is. */
  readonly defaultLabel?: string | undefined
}

export function AddressFields({ form, defaultLabel }: AddressFieldsProps) {
  const modes = [
    { value: 'dhcp', label: 'DHCP' },
    { value: 'static', label: 'Static' },
  ]
  return (
    <>
      <SelectInput
        name="addressing"
        label="IPv4"
        options={defaultLabel ? [{ value: '', label: defaultLabel }, ...modes] : modes}
      />
      {form.raw('addressing') === 'static' && (
        <div className="field-row">
          <TextInput name="ip_address" label="IP address (CIDR)" placeholder="192.168.1.20/24" />
          <TextInput name="gateway" label="Gateway" />
        </div>
      )}
    </>
  )
}

export const StartFields = () => (
  <div className="field-row">
    <CheckboxInput name="start" label="Start when created" />
    <CheckboxInput name="onboot" label="Start at boot" />
  </div>
)
