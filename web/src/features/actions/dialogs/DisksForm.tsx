import { formatBytes } from '../../../lib/format.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, NumberInput, OptionsInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { type Device, getDisks, parseDiskSize, type Settings } from './guestConfig.ts'
import { MAX_DISK_GIB } from './guestFields.tsx'
import { getStorages, OptionsProblems, readStorage, requireOptions, StorageSelect } from './pickers.tsx'
import type { GuestFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

const NEW_DISK = 'new'

function toOption({ key, properties: { size, volume, mp } }: Device) {
  const location = [volume?.split(':')[0], mp].filter(Boolean).join(', ')
  return { value: key, label: key, detail: `${formatBytes(parseDiskSize(size))} on ${location}` }
}

/** Grows a disk or adds one. */
export function DisksForm({
  cluster,
  guest,
  settings,
  onClose,
}: GuestFormProps & { readonly settings: Settings }) {
  // Another storage than that of the first disk could take snapshots or migration away from the guest.
  const storage = (settings.rootfs ?? getDisks(settings)[0]?.properties.volume ?? '').split(':')[0] ?? ''
  const form = useFormModel({ size_gib: '8', backup: true, storage })
  const disks = [...getDisks(settings).map(toOption), { value: NEW_DISK, label: 'New disk' }]
  const disk = form.choice(
    'disk',
    disks.map(({ value }) => value),
  )
  const isNew = disk === NEW_DISK
  const options = useProvisioningOptions(cluster, isNew ? guest.node : undefined)
  const diskPicker = <OptionsInput name="disk" label="Disk" options={disks} />

  if (!isNew) {
    const addGib = form.required(form.integer('add_gib', 1, MAX_DISK_GIB), 'Enter the space to add.')
    const request = {
      title: `Resize ${disk} of ${formatGuest(guest)}`,
      tool: 'resize_disk',
      args: { guest: guest.vmid, disk, add_gib: addGib, cluster },
    }
    return (
      <ActionForm form={form} request={request} submitLabel="Resize disk" onClose={onClose}>
        {diskPicker}
        <NumberInput name="add_gib" label="Space to add (GiB)" hint="A disk cannot be shrunk again." />
      </ActionForm>
    )
  }

  const isVm = guest.type === 'vm'
  const storages = getStorages(options.data, isVm ? 'images' : 'rootdir')
  requireOptions(form, options)
  const request = {
    title: `Add a disk to ${formatGuest(guest)}`,
    tool: 'add_disk',
    args: {
      guest: guest.vmid,
      size_gib: form.required(form.integer('size_gib', 1, MAX_DISK_GIB), 'Enter a size.'),
      storage: readStorage(form, storages),
      mount_path: isVm ? undefined : form.required(form.text('mount_path'), 'Enter a mount path.'),
      backup: form.flag('backup'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Add disk" onClose={onClose}>
      {diskPicker}
      <OptionsProblems query={options} />
      <StorageSelect storages={storages} />
      <NumberInput name="size_gib" label="Size (GiB)" />
      {!isVm && <TextInput name="mount_path" label="Mount path" placeholder="/mnt/data" />}
      <CheckboxInput name="backup" label="Include in backups" />
    </ActionForm>
  )
}
