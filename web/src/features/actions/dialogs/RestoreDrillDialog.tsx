import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { useClusterStore } from '../../clusters/store.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { NumberInput, SelectInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import type { DrillDialog } from '../store.ts'
import { describeNode, getStorages, readStorage, StorageSelect, useNodes } from './pickers.tsx'
import { useBackups, useProvisioningOptions } from './queries.ts'
import { toBackupOptions } from './RestoreBackupDialog.tsx'

interface Props {
  readonly dialog: DrillDialog
  readonly onClose: () => void
}

export function RestoreDrillDialog({ dialog, onClose }: Props) {
  const { cluster } = dialog
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const nodes = useNodes(cluster).filter(({ status }) => status === 'online')
  const form = useFormModel({ guest: String(dialog.vmid ?? ''), boot_timeout_s: '300' })
  const guest = form.required(guests?.get(Number(form.raw('guest'))), 'Select a guest.')
  const backups = useBackups(cluster, guest?.vmid)
  const volumes = [{ value: '', label: 'Newest' }, ...toBackupOptions(backups.data?.items ?? [], undefined)]
  const volume = form.choice(
    'volume',
    volumes.map(({ value }) => value),
  )
  const node = form.choice('node', ['', ...nodes.map(({ name }) => name)]) || undefined
  const options = useProvisioningOptions(cluster, node ?? guest?.node)
  const storages = getStorages(options.data, guest?.type === 'container' ? 'rootdir' : 'images')
  const request = {
    title: `Test the restore of ${guest ? formatGuest(guest) : 'a guest'}`,
    tool: 'test_restore',
    args: {
      guest: guest?.vmid,
      volume: volume || undefined,
      node,
      storage: readStorage(form, storages, true),
      command: form.text('command'),
      boot_timeout_s: form.integer('boot_timeout_s', 30, 3_600),
      cluster,
    },
  }
  return (
    <TitledDialog title="Restore test" wide onClose={onClose}>
      <ActionForm form={form} request={request} submitLabel="Run restore test" onClose={onClose}>
        <SelectInput
          name="guest"
          label="Guest"
          placeholder="Select a guest"
          options={[...(guests?.values() ?? [])]
            .filter(({ template, missing }) => !template && !missing)
            .map((row) => [String(row.vmid), formatGuest(row)] as const)}
        />
        <SelectInput name="volume" label="Backup" options={volumes} />
        <ErrorMessage error={backups.error} />
        <SelectInput
          name="node"
          label="Node"
          options={[
            ['', 'Automatic'],
            ...nodes.map((row) => [row.name, `${row.name} (${describeNode(row)})`] as const),
          ]}
        />
        <StorageSelect storages={storages} defaultLabel="Automatic" />
        <TextInput
          name="command"
          label="Check command"
          hint="Optional. Runs in the temporary guest and must exit with 0, such as pg_isready."
          maxLength={1_000}
        />
        <NumberInput name="boot_timeout_s" label="Boot timeout (seconds)" />
      </ActionForm>
    </TitledDialog>
  )
}
