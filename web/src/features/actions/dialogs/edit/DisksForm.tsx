import type { ComponentType } from 'react'
import type { GuestView } from '../../../../contract/hubs.gen.ts'
import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, NumberInput, SelectInput, TextInput } from '../../form/inputs.tsx'
import {
  describeDevice,
  findDevices,
  getDisks,
  getSource,
  isOn,
  parseProperties,
  type Settings,
} from '../guestConfig.ts'
import { MAX_DISK_GIB } from '../guestFields.tsx'
import { getStorages, OptionsProblems, readStorage, requireOptions, StorageSelect } from '../pickers.tsx'
import { useProvisioningOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { type DeviceOption, flagReaders, NEW_DEVICE, readEdited, type SectionProps } from './sectionProps.ts'

const CACHE_MODES = [
  ['default', 'Default (no cache)'],
  ['none', 'No cache'],
  ['directsync', 'Direct sync'],
  ['writethrough', 'Write through'],
  ['writeback', 'Write back'],
  ['unsafe', 'Write back (unsafe)'],
] as const

const FIRMWARE_SLOTS = [
  ['efidisk0', 'EFI disk'],
  ['tpmstate0', 'TPM state'],
] as const

const getContent = ({ type }: GuestView) => (type === 'vm' ? 'images' : 'rootdir')

const getStorage = (settings: Settings, key: string) =>
  getSource({ key, properties: parseProperties(settings[key]) }).split(':')[0] ?? ''

/** Data disks first, because the first disk is preselected. */
export const listDisks = (settings: Settings): readonly DeviceOption[] => [
  ...[
    ...findDevices(settings, /^(rootfs|(ide|sata|scsi|virtio|mp)\d+)$/).filter(
      ({ properties }) => properties.media !== 'cdrom',
    ),
    ...findDevices(settings, /^(efidisk|tpmstate|unused)\d+$/),
  ].map((disk) => ({ value: disk.key, label: disk.key, detail: describeDevice(disk) })),
  { value: NEW_DEVICE, label: 'New disk' },
]

export function getDiskForms(settings: Settings, disk: string): Record<string, ComponentType<SectionProps>> {
  if (disk === NEW_DEVICE) {
    return { Add: AddDiskForm }
  }
  if (disk.startsWith('unused')) {
    // Proxmox cannot move a container's unused disk.
    return { Attach: AttachDiskForm, ...(settings.rootfs === undefined && { Move: MoveDiskForm }) }
  }
  const isFirmwareDisk = FIRMWARE_SLOTS.some(([slot]) => slot === disk)
  return {
    ...(getDisks(settings).some(({ key }) => key === disk) && { Resize: ResizeDiskForm }),
    ...(!isFirmwareDisk && disk !== 'rootfs' && { Options: DiskOptionsForm }),
    ...(!getStorage(settings, disk).startsWith('/') && { Move: MoveDiskForm }),
    ...(disk !== 'rootfs' && { Detach: DetachDiskForm }),
  }
}

function ResizeDiskForm(section: SectionProps) {
  const { device: disk, draft } = section
  const form = useFormModel({ add_gib: '' }, draft)
  const addGib = form.required(form.integer('add_gib', 1, MAX_DISK_GIB), 'Enter the space to add.')
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Resize ${disk} of`}
      tool="resize_disk"
      args={{ disk, add_gib: addGib }}
      submitLabel="Resize disk"
    >
      <NumberInput name="add_gib" label="Space to add (GiB)" hint="Disks cannot be shrunk." />
    </SectionForm>
  )
}

function DiskOptionsForm(section: SectionProps) {
  const { guest, settings, device: disk, draft } = section
  const isVm = guest.type === 'vm'
  const { discard, cache = 'default', backup, mp = '', ro } = parseProperties(settings[disk])
  const form = useFormModel(
    // A VM's disk is backed up by default, and a mount point is not.
    {
      discard: discard === 'on',
      cache,
      backup: backup === undefined ? isVm : isOn(backup),
      mount_path: mp,
      read_only: isOn(ro),
    },
    draft,
  )
  const changes = readEdited(form, {
    cache: () => form.text('cache'),
    mount_path: () => form.required(form.text('mount_path'), 'Enter a mount path.'),
    ...flagReaders(form, ['discard', 'backup', 'read_only']),
  })
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Change ${disk} of`}
      tool="update_disk"
      args={{ disk, ...changes }}
    >
      {isVm ? (
        <>
          <SelectInput name="cache" label="Cache" options={CACHE_MODES} />
          <CheckboxInput name="discard" label="Discard" hint="Returns freed space to a thin storage." />
        </>
      ) : (
        <>
          <TextInput name="mount_path" label="Mount path" />
          <CheckboxInput name="read_only" label="Read-only" />
        </>
      )}
      {(isVm || !getStorage(settings, disk).startsWith('/')) && (
        <CheckboxInput name="backup" label="Include in backups" />
      )}
    </SectionForm>
  )
}

function MoveDiskForm(section: SectionProps) {
  const { cluster, guest, settings, device: disk, draft } = section
  const form = useFormModel({ storage: '', delete_source: false }, draft)
  const options = useProvisioningOptions(cluster, guest.node)
  const storages = getStorages(options.data, getContent(guest)).filter(
    ({ name }) => name !== getStorage(settings, disk),
  )
  requireOptions(form, options)
  const args = {
    disk,
    storage: form.required(readStorage(form, storages), `${guest.node} has no other storage for this disk.`),
    delete_source: form.flag('delete_source'),
  }
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Move ${disk} of`}
      tool="move_disk"
      args={args}
      submitLabel="Move disk"
    >
      <OptionsProblems query={options} />
      <StorageSelect label="Target storage" storages={storages} />
      <CheckboxInput
        name="delete_source"
        label="Delete source"
        hint="Otherwise the source stays as an unused disk."
      />
    </SectionForm>
  )
}

function DetachDiskForm(section: SectionProps) {
  const { device: disk } = section
  const form = useFormModel({})
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Detach ${disk} from`}
      tool="detach_disk"
      args={{ disk }}
      submitLabel="Detach disk"
      danger
    >
      <p>The guest loses access to {disk}. No data is deleted.</p>
    </SectionForm>
  )
}

function AttachDiskForm(section: SectionProps) {
  const { guest, settings, device: disk, draft } = section
  const isVm = guest.type === 'vm'
  const form = useFormModel({ device: '', mount_path: '', backup: true }, draft)
  const freeSlots = FIRMWARE_SLOTS.filter(([slot]) => settings[slot] === undefined)
  const args = {
    disk,
    device: form.text('device'),
    mount_path: isVm ? undefined : form.required(form.text('mount_path'), 'Enter a mount path.'),
    backup: form.flag('backup'),
  }
  return (
    <SectionForm
      section={section}
      form={form}
      title={`Attach ${disk} to`}
      tool="attach_disk"
      args={args}
      submitLabel="Attach disk"
    >
      {isVm ? (
        <SelectInput name="device" label="Attach as" options={[['', 'Hard disk'], ...freeSlots]} />
      ) : (
        <TextInput name="mount_path" label="Mount path" placeholder="/mnt/data" />
      )}
      {args.device === undefined && <CheckboxInput name="backup" label="Include in backups" />}
    </SectionForm>
  )
}

function AddDiskForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const isVm = guest.type === 'vm'
  // Another storage than that of the first disk could take snapshots or migration away from the guest.
  const storage = getStorage(settings, getDisks(settings)[0]?.key ?? '')
  const form = useFormModel({ size_gib: '8', backup: true, storage, mount_path: '' }, draft)
  const options = useProvisioningOptions(cluster, guest.node)
  const storages = getStorages(options.data, getContent(guest))
  requireOptions(form, options)
  const args = {
    size_gib: form.required(form.integer('size_gib', 1, MAX_DISK_GIB), 'Enter a size.'),
    storage: readStorage(form, storages),
    mount_path: isVm ? undefined : form.required(form.text('mount_path'), 'Enter a mount path.'),
    backup: form.flag('backup'),
  }
  return (
    <SectionForm
      section={section}
      form={form}
      title="Add a disk to"
      tool="add_disk"
      args={args}
      submitLabel="Add disk"
    >
      <OptionsProblems query={options} />
      <StorageSelect storages={storages} />
      <NumberInput name="size_gib" label="Size (GiB)" />
      {!isVm && (
        <TextInput
          name="mount_path"
          label="Mount path"
          placeholder="/mnt/data"
          hint="To mount a folder of the node, use Devices."
        />
      )}
      <CheckboxInput name="backup" label="Include in backups" />
    </SectionForm>
  )
}
