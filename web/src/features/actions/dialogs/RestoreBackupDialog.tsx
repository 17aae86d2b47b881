import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { BackupView } from '../../../contract/rest.gen.ts'
import { formatBytes, formatShortDate, formatShortTime } from '../../../lib/format.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { type FormModel, useFormModel } from '../form/FormModel.ts'
import { SelectInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import type { RestoreDialog } from '../store.ts'
import { NewVmidInput, readNewVmid } from './guestFields.tsx'
import {
  getStorages,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  StorageSelect,
  suggestNode,
  useNodes,
} from './pickers.tsx'
import { useBackups, useProvisioningOptions } from './queries.ts'

const formatBackupTime = (at: string) => `${formatShortDate(at)} ${formatShortTime(at)}`

interface Props {
  readonly dialog: RestoreDialog
  readonly onClose: () => void
}

const isContainerBackup = (volume: string) => /vzdump-lxc-|:backup\/ct\//.test(volume)

export function toBackupOptions(backups: readonly BackupView[], preselected: string | undefined) {
  const options = [...backups]
    .sort((a, b) => (b.at ?? '').localeCompare(a.at ?? ''))
    .map(({ volume, at, storage, bytes }) => ({
      value: volume,
      label: `${at ? formatBackupTime(at) : volume} (${storage}, ${formatBytes(bytes)})`,
    }))
  if (preselected && !options.some(({ value }) => value === preselected)) {
    options.unshift({ value: preselected, label: preselected })
  }
  return options
}

const needsGuestSelection = ({ vmid, volume }: RestoreDialog) => vmid === undefined && volume === undefined

function readSourceVmid(form: FormModel, dialog: RestoreDialog) {
  return needsGuestSelection(dialog)
    ? form.required(Number(form.raw('source')) || undefined, 'Select a guest.')
    : dialog.vmid
}

export function RestoreBackupDialog({ dialog, onClose }: Props) {
  const { cluster } = dialog
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const nodes = useNodes(cluster)
  const guest = dialog.vmid === undefined ? undefined : guests?.get(dialog.vmid)
  const form = useFormModel({
    volume: dialog.volume ?? '',
    node: dialog.node ?? guest?.node ?? suggestNode(nodes),
  })
  const vmid = readSourceVmid(form, dialog)
  // A backup can outlive its guest, whose other backups then cannot be listed.
  const backups = useBackups(cluster, guest || !dialog.volume ? vmid : undefined)
  const volumes = toBackupOptions(backups.data?.items ?? [], dialog.volume)
  const emptyText = backups.isLoading ? 'Loading backups…' : 'No backups found.'
  const volume = form.choice(
    'volume',
    volumes.map(({ value }) => value),
  )
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  const storages = getStorages(options.data, isContainerBackup(volume ?? '') ? 'rootdir' : 'images')
  const request = {
    title: `Restore ${guest ? `a copy of ${formatGuest(guest)}` : volume}`,
    tool: 'restore_backup',
    args: {
      volume: form.required(volume, emptyText),
      node,
      new_vmid: readNewVmid(form),
      storage: readStorage(form, storages, true),
      cluster,
    },
  }
  return (
    <TitledDialog title={guest ? `Restore ${formatGuest(guest)}` : 'Restore a backup'} wide onClose={onClose}>
      <ActionForm form={form} request={request} submitLabel="Restore" onClose={onClose}>
        <p>The backup is restored as a new guest. Existing guests stay as they are.</p>
        {needsGuestSelection(dialog) && (
          <SelectInput
            name="source"
            label="Guest"
            placeholder="Select a guest"
            options={[...(guests?.values() ?? [])].map(
              (row) => [String(row.vmid), formatGuest(row)] as const,
            )}
          />
        )}
        <SelectInput
          name="volume"
          label="Backup"
          placeholder={volume ? undefined : emptyText}
          options={volumes}
        />
        <ErrorMessage error={backups.error} />
        {backups.data?.unread.map(({ storage }) => (
          <p key={storage} className="text-warn">
            Cannot list the backups on {storage}.
          </p>
        ))}
        <NodeSelect name="node" nodes={nodes} />
        <OptionsProblems query={options} />
        <StorageSelect storages={storages} defaultLabel="Same as in the backup" />
        <NewVmidInput options={options.data} />
      </ActionForm>
    </TitledDialog>
  )
}
