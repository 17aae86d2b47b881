import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, OptionsInput, SelectInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { getStorages, OptionsProblems, readStorage, StorageSelect } from './pickers.tsx'
import type { GuestFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

const modes = [
  { value: 'snapshot', label: 'Snapshot', detail: 'The guest keeps running' },
  { value: 'suspend', label: 'Suspend', detail: 'The guest pauses briefly' },
  { value: 'stop', label: 'Stop', detail: 'The guest shuts down and starts again' },
]

const compressions = [
  ['zstd', 'Zstandard'],
  ['gzip', 'gzip'],
  ['lzo', 'LZO'],
  ['none', 'None'],
] as const

export function BackupForm({ cluster, guest, onClose }: GuestFormProps) {
  const form = useFormModel({ mode: 'snapshot', compress: 'zstd' })
  const options = useProvisioningOptions(cluster, guest.node)
  const storages = getStorages(options.data, 'backup')
  const request = {
    title: `Back up ${formatGuest(guest)}`,
    tool: 'backup_guest',
    args: {
      guest: guest.vmid,
      storage: readStorage(form, storages, true),
      mode: form.text('mode'),
      compress: form.text('compress'),
      prune: form.flag('prune'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Back up now" onClose={onClose}>
      <OptionsProblems query={options} />
      <StorageSelect storages={storages} defaultLabel="Automatic" />
      <OptionsInput name="mode" label="Mode" options={modes} />
      <SelectInput name="compress" label="Compression" options={compressions} />
      <CheckboxInput
        name="prune"
        label="Prune old backups"
        hint="Applies the storage’s retention afterwards."
      />
    </ActionForm>
  )
}
