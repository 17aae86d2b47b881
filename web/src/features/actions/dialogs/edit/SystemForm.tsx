import { useHasWholeClusters } from '../../../auth/store.ts'
import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, SelectInput, TextInput } from '../../form/inputs.tsx'
import { isOn, OS_TYPES, parseProperties, SCSI_CONTROLLERS } from '../guestConfig.ts'
import { useHardwareOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { flagReaders, readEdited, type SectionProps } from './sectionProps.ts'

const COMMON_CPU_TYPES = ['x86-64-v2-AES', 'x86-64-v3', 'x86-64-v4', 'host']
const CPU_HINT = 'host is fastest. x86-64-v2-AES migrates between different CPUs.'

/** A VM's CPU type and the options that depend on its operating system. */
export function SystemForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const cpuType = parseProperties(settings.cpu, 'cputype').cputype ?? 'kvm64'
  const form = useFormModel(
    {
      cpu_type: cpuType,
      os_type: settings.ostype ?? 'other',
      scsi_controller: settings.scsihw ?? 'lsi',
      agent: isOn(parseProperties(settings.agent, 'enabled').enabled),
      kvm: isOn(settings.kvm ?? '1'),
    },
    draft,
  )
  const hasWholeClusters = useHasWholeClusters()
  const options = useHardwareOptions(cluster, hasWholeClusters ? guest.node : undefined)
  const known = options.data?.cpuTypes ?? []
  const cpuTypes = new Set([...COMMON_CPU_TYPES.filter((type) => known.includes(type)), cpuType, ...known])
  const args = readEdited(form, {
    cpu_type: () => form.required(form.text('cpu_type'), 'Enter a CPU type.'),
    os_type: () => form.text('os_type'),
    scsi_controller: () => form.text('scsi_controller'),
    ...flagReaders(form, ['agent', 'kvm']),
  })
  return (
    <SectionForm section={section} form={form} title="Change settings of" tool="update_guest" args={args}>
      {hasWholeClusters && !options.isError ? (
        <SelectInput
          name="cpu_type"
          label="CPU type"
          hint={CPU_HINT}
          options={[...cpuTypes].map((type) => [type, type] as const)}
        />
      ) : (
        <TextInput name="cpu_type" label="CPU type" hint={CPU_HINT} />
      )}
      <SelectInput name="os_type" label="OS type" options={Object.entries(OS_TYPES)} />
      <SelectInput
        name="scsi_controller"
        label="SCSI controller"
        options={Object.entries(SCSI_CONTROLLERS)}
      />
      <CheckboxInput name="agent" label="QEMU guest agent" />
      <CheckboxInput name="kvm" label="KVM hardware virtualization" />
    </SectionForm>
  )
}
