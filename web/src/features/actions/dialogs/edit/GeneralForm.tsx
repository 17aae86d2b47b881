import type { GuestView } from '../../../../contract/hubs.gen.ts'
import { type FormModel, type FormValues, formatMibAsGib, useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, NumberInput, TextAreaInput, TextInput } from '../../form/inputs.tsx'
import { parseProperties, type Settings } from '../guestConfig.ts'
import { MAX_CORES, MAX_MEMORY_MIB, MIN_MEMORY_MIB, readName } from '../guestFields.tsx'
import { SectionForm } from './SectionForm.tsx'
import { readEdited, type SectionProps } from './sectionProps.ts'

/** Proxmox's default for memory and swap. */
const DEFAULT_MIB = 512
const MAX_START_ORDER = 1_000_000
const MAX_WAIT_S = 86_400

/** An empty field resets these settings to their default. */
const RESETTABLE = ['start_order', 'startup_delay_s', 'shutdown_timeout_s']

function getValues(guest: GuestView, settings: Settings): FormValues {
  const memory = parseProperties(settings.memory, 'current').current
  const startup = parseProperties(settings.startup, 'order')
  return {
    name: settings.name ?? settings.hostname ?? guest.name,
    // A container without this setting can use all of the node's cores.
    cores: settings.cores ?? (guest.type === 'vm' ? '1' : ''),
    sockets: settings.sockets ?? '1',
    memory_mib: formatMibAsGib(Number(memory ?? DEFAULT_MIB)),
    balloon_mib: settings.balloon === undefined ? '' : formatMibAsGib(Number(settings.balloon)),
    swap_mib: formatMibAsGib(Number(settings.swap ?? DEFAULT_MIB)),
    tags: (settings.tags ?? '').split(/[;, ]/).filter(Boolean).join(', '),
    description: settings.description ?? '',
    onboot: settings.onboot === '1',
    start_order: startup.order ?? '',
    startup_delay_s: startup.up ?? '',
    shutdown_timeout_s: startup.down ?? '',
  }
}

function readChanges(form: FormModel): Record<string, unknown> {
  const changes = readEdited(form, {
    name: () => readName(form),
    cores: () => form.integer('cores', 1, MAX_CORES),
    sockets: () => form.integer('sockets', 1, 4),
    memory_mib: () => form.mebibytes('memory_mib', MIN_MEMORY_MIB, MAX_MEMORY_MIB),
    balloon_mib: () => form.mebibytes('balloon_mib', 0, MAX_MEMORY_MIB),
    swap_mib: () => form.mebibytes('swap_mib', 0, MAX_MEMORY_MIB),
    tags: () => form.list('tags', /[;,\s]/),
    description: () => form.raw('description'),
    onboot: () => form.flag('onboot'),
    start_order: () => form.integer('start_order', 0, MAX_START_ORDER),
    startup_delay_s: () => form.integer('startup_delay_s', 0, MAX_WAIT_S),
    shutdown_timeout_s: () => form.integer('shutdown_timeout_s', 0, MAX_WAIT_S),
  })
  const emptied = Object.keys(changes).filter((name) => changes[name] === undefined)
  const unset = emptied.filter((name) => RESETTABLE.includes(name))
  for (const name of emptied.filter((name) => !unset.includes(name))) {
    form.errors.set(name, 'Enter a value.')
  }
  return { ...changes, ...(unset.length > 0 && { unset }) }
}

export function GeneralForm(section: SectionProps) {
  const { guest, settings, draft, isFirstView } = section
  const form = useFormModel(getValues(guest, settings), draft)
  const isVm = guest.type === 'vm'
  return (
    <SectionForm
      section={section}
      form={form}
      title="Change settings of"
      tool="update_guest"
      args={readChanges(form)}
    >
      <div className="field-row">
        <NumberInput name="memory_mib" label="Memory (GiB)" autoFocus={isFirstView} />
        {isVm ? (
          <NumberInput name="balloon_mib" label="Minimum memory (GiB)" hint="0 disables ballooning." />
        ) : (
          <NumberInput name="swap_mib" label="Swap (GiB)" />
        )}
      </div>
      <div className="field-row">
        <NumberInput name="cores" label="Cores" placeholder={isVm ? undefined : 'Unlimited'} />
        {isVm && <NumberInput name="sockets" label="Sockets" />}
      </div>
      <div className="field-row">
        <TextInput name="name" label="Name" />
        <TextInput name="tags" label="Tags" hint="Comma-separated." />
      </div>
      <TextAreaInput name="description" label="Notes" maxLength={8_000} />
      <CheckboxInput name="onboot" label="Start at boot" />
      <div className="field-row action-sizes">
        <NumberInput name="start_order" label="Start order" placeholder="Any" />
        <NumberInput name="startup_delay_s" label="Startup delay (s)" placeholder="Default" />
        <NumberInput name="shutdown_timeout_s" label="Shutdown timeout (s)" placeholder="Default" />
      </div>
    </SectionForm>
  )
}
