import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput } from '../../form/inputs.tsx'
import { isOn, parseProperties } from '../guestConfig.ts'
import { SectionForm } from './SectionForm.tsx'
import { flagReaders, readEdited, type SectionProps } from './sectionProps.ts'

const FEATURES = [
  { name: 'nesting', label: 'Nesting', hint: 'For Docker and current versions of systemd.' },
  { name: 'keyctl', label: 'keyctl', hint: 'For Docker in an unprivileged container.' },
  { name: 'fuse', label: 'FUSE' },
  { name: 'mknod', label: 'Create device nodes' },
  { name: 'nfs', label: 'NFS' },
  { name: 'cifs', label: 'SMB/CIFS' },
] as const

const names = FEATURES.map(({ name }) => name)

export function FeaturesForm(section: SectionProps) {
  const current = parseProperties(section.settings.features)
  const fileSystems = current.mount?.split(';') ?? []
  const form = useFormModel(
    Object.fromEntries(names.map((name) => [name, isOn(current[name]) || fileSystems.includes(name)])),
    section.draft,
  )
  const args = readEdited(form, flagReaders(form, names))
  return (
    <SectionForm
      section={section}
      form={form}
      title="Change the features of"
      tool="set_container_features"
      args={args}
    >
      {FEATURES.map((feature) => (
        <CheckboxInput key={feature.name} {...feature} />
      ))}
      <p className="dim">If a feature needs root, the plan shows the command to run.</p>
    </SectionForm>
  )
}
