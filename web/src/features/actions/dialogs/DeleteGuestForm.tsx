import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, TextInput } from '../form/inputs.tsx'
import { formatGuest, getGuestPowerActions } from '../resourceActions.ts'
import { useRunningAction } from '../runs/useRunningAction.ts'
import { getStorages, OptionsProblems, readStorage, StorageSelect } from './pickers.tsx'
import type { GuestFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'
import { ShutDownOffer } from './ShutDownOffer.tsx'

/** Shows the plan at once, so that the user reads it before typing the name. */
export function DeleteGuestForm({ cluster, guest, onClose }: GuestFormProps) {
  const form = useFormModel({ final_backup: true })
  const options = useProvisioningOptions(cluster, guest.node)
  const storages = getStorages(options.data, 'backup')
  const finalBackup = form.flag('final_backup')
  const runningAction = useRunningAction(cluster, guest.vmid)
  const shutDown = getGuestPowerActions(cluster, guest).find(({ tool }) => tool.startsWith('shutdown_'))
  const request = {
    title: `Delete ${formatGuest(guest)}`,
    tool: 'delete_guest',
    args: {
      guest: guest.vmid,
      confirm_name: guest.name,
      final_backup: finalBackup,
      storage: finalBackup ? readStorage(form, storages, true) : undefined,
      cluster,
    },
  }
  return (
    <ActionForm
      // The plan is read again once the guest has stopped.
      key={guest.status === 'stopped' && runningAction === null ? 'stopped' : 'busy'}
      form={form}
      request={request}
      submitLabel={finalBackup ? 'Back up and delete' : 'Delete without backup'}
      isConfirmed={form.text('confirm_name') === guest.name}
      danger
      options={
        finalBackup && (
          <>
            <OptionsProblems query={options} />
            <StorageSelect storages={storages} defaultLabel="Automatic" />
          </>
        )
      }
      onClose={onClose}
    >
      {shutDown && <ShutDownOffer request={shutDown} runningAction={runningAction} />}
      <TextInput name="confirm_name" label={`Type “${guest.name}” to confirm`} />
      <CheckboxInput name="final_backup" label="Take a final backup" hint="Nothing is deleted if it fails." />
    </ActionForm>
  )
}
