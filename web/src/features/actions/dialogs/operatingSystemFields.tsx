import type { MediaOption, OperatingSystemOption, ProvisioningChoices } from '../../../contract/rest.gen.ts'
import { type FormModel, formatMibAsGib } from '../form/FormModel.ts'
import { SelectInput } from '../form/inputs.tsx'
import { DownloadButton } from './DownloadForm.tsx'

const NO_DRIVERS = 'none'
const DRIVER_URL =
  'https://fedorapeople.org/groups/virt/virtio-win/direct-downloads/stable-virtio/virtio-win.iso'

/** The user's choice, or else what the image's name suggests. The sizes follow it until the user edits them. */
export function readOperatingSystem(
  form: FormModel,
  options: ProvisioningChoices | undefined,
  iso: MediaOption | undefined,
) {
  form.suggest('os_type', iso?.osType ?? '')
  const system = options?.operatingSystems.find(({ type }) => type === form.raw('os_type'))
  form.required(system, 'Select the operating system.')
  if (system) {
    form.suggest('memory_mib', formatMibAsGib(system.memoryMib))
    form.suggest('disk_gib', String(system.diskGib))
  }
  if (!system?.supportsDriverCd) {
    return { system, args: { os_type: system?.type } }
  }
  const drivers = options?.driverIsos ?? []
  const choices = system.hasDriverCdByDefault ? [...drivers, NO_DRIVERS] : [NO_DRIVERS, ...drivers]
  const choice = form.choice('driver_iso', choices)
  const driverArgs = choice === NO_DRIVERS ? { virtio_drivers: false } : { driver_iso: choice }
  return { system, args: { os_type: system.type, ...driverArgs } }
}

interface Props {
  readonly cluster: string
  readonly node: string | undefined
  readonly options: ProvisioningChoices | undefined
  readonly iso: MediaOption | undefined
  readonly system: OperatingSystemOption | undefined
}

export function OperatingSystemFields({ cluster, node, options, iso, system }: Props) {
  const drivers = options?.driverIsos ?? []
  return (
    <>
      <SelectInput
        name="os_type"
        label="Operating system"
        placeholder={system ? undefined : 'Select an operating system'}
        hint={system && system.type === iso?.osType ? 'Suggested by the image’s name.' : undefined}
        options={options?.operatingSystems.map(({ type, name }) => [type, name] as const) ?? []}
      />
      {system?.supportsDriverCd && (
        <SelectInput
          name="driver_iso"
          label="VirtIO driver CD"
          hint={drivers.length === 0 ? 'This node has no virtio-win image yet.' : undefined}
          options={[
            ...drivers.map((volume) => [volume, volume.replace(/^(.*):iso\/(.*)$/, '$2 ($1)')] as const),
            [NO_DRIVERS, 'None (slower IDE disk and E1000 network)'],
          ]}
        />
      )}
      {system?.supportsDriverCd && drivers.length === 0 && (
        <DownloadButton
          cluster={cluster}
          node={node}
          content="iso"
          label="Download drivers"
          url={DRIVER_URL}
        />
      )}
    </>
  )
}
