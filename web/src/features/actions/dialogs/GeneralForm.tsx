import type { GuestView } from '../../../contract/hubs.gen.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { type FormModel, type FormValues, formatMibAsGib, useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, NumberInput, TextAreaInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { parseProperties, type Settings } from './guestConfig.ts'
import { MAX_CORES, MAX_MEMORY_MIB, MIN_MEMORY_MIB, readName } from './guestFields.tsx'
import type { GuestFormProps } from './props.ts'

/** Proxmox's default for memory and swap. */
const DEFAULT_MIB = 512

function getValues(guest: GuestView, settings: Settings): FormValues {
  const memory = parseProperties(settings.memory, 'current').current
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
  }
}

/** Reads only the edited fields. */
function readChanges(form: FormModel): Record<string, unknown> {
  const readers: Record<string, () => unknown> = {
    name: () => readName(form),
    cores: () => form.integer('cores', 1, MAX_CORES),
    sockets: () => form.integer('sockets', 1, 4),
    memory_mib: () => form.mebibytes('memory_mib', MIN_MEMORY_MIB, MAX_MEMORY_MIB),
    balloon_mib: () => form.mebibytes('balloon_mib', 0, MAX_MEMORY_MIB),
    swap_mib: () => form.mebibytes('swap_mib', 0, MAX_MEMORY_MIB),
    tags: () => form.list('tags', /[;,\s]/),
    description: () => form.raw('description'),
    onboot: () => form.flag('onboot'),
  }
  const changes: Record<string, unknown> = {}
  for (const [name, read] of Object.entries(readers)) {
    if (form.isChanged(name)) {
      changes[name] = read()
      if (changes[name] === undefined) {
        form.errors.set(name, 'Enter a value.')
      }
    }
  }
  if (Object.keys(changes).length === 0) {
    form.prompts.push('Change a setting to see the plan.')
  }
  return changes
}

export function GeneralForm({
  cluster,
  guest,
  settings,
  onClose,
}: GuestFormProps & { readonly settings: Settings }) {
  const form = useFormModel(getValues(guest, settings))
  const isVm = guest.type === 'vm'
  const request = {
    title: `Change settings of ${formatGuest(guest)}`,
    tool: 'update_guest',
    args: { guest: guest.vmid, ...readChanges(form), cluster },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Save" onClose={onClose}>
      <div className="field-row">
        <NumberInput name="memory_mib" label="Memory (GiB)" autoFocus />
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
    </ActionForm>
  )
}
