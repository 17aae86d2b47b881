import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, SelectInput } from '../../form/inputs.tsx'
import { describeDevice, getCdDrives, getSource, NO_MEDIA, type Settings } from '../guestConfig.ts'
import { OptionsProblems } from '../pickers.tsx'
import { useProvisioningOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { type DeviceOption, NEW_DEVICE, type SectionProps } from './sectionProps.ts'

/** In the server's order of preference. */
const SLOTS = ['ide2', 'ide0', 'sata0', 'sata1', 'sata2', 'sata3', 'sata4', 'sata5', 'ide1', 'ide3']

export const listCdDrives = (settings: Settings): readonly DeviceOption[] => [
  ...getCdDrives(settings).map((drive) => ({
    value: drive.key,
    label: drive.key,
    detail: describeDevice(drive),
  })),
  { value: NEW_DEVICE, label: 'New drive' },
]

/** Inserts, changes or ejects an image, and adds or removes a drive. */
export function CdDriveForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const drive = getCdDrives(settings).find(({ key }) => key === section.device)
  const current = drive ? getSource(drive) : NO_MEDIA
  const form = useFormModel({ iso: current, remove: false }, draft)
  const options = useProvisioningOptions(cluster, guest.node)
  const device = drive?.key ?? SLOTS.find((slot) => settings[slot] === undefined)
  const removeCheckbox = drive && <CheckboxInput key="remove" name="remove" label={`Remove ${device}`} />

  if (form.flag('remove')) {
    return (
      <SectionForm
        section={section}
        form={form}
        title={`Remove ${device} from`}
        tool="remove_device"
        args={{ device }}
        submitLabel="Remove drive"
        danger
      >
        {removeCheckbox}
      </SectionForm>
    )
  }

  const images = (options.data?.isos ?? []).map(({ volume, name, storage }): [string, string] => [
    volume,
    `${name} (${storage})`,
  ])
  if (drive && current !== NO_MEDIA && !images.some(([volume]) => volume === current)) {
    images.unshift([current, describeDevice(drive)])
  }
  const iso = form.required(
    form.isChanged('iso') ? form.raw('iso') : undefined,
    'Select an image to see the plan.',
  )
  const action =
    iso === NO_MEDIA
      ? { title: 'Eject the ISO from', tool: 'eject_iso', args: { device }, submitLabel: 'Eject ISO' }
      : { title: 'Insert an ISO into', tool: 'insert_iso', args: { iso, device }, submitLabel: 'Insert ISO' }
  return (
    <SectionForm section={section} form={form} {...action}>
      <OptionsProblems query={options} />
      <SelectInput name="iso" label="ISO image" options={[[NO_MEDIA, 'No media'], ...images]} />
      {removeCheckbox}
    </SectionForm>
  )
}
