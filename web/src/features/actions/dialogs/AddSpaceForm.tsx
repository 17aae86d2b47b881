import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { NumberInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import type { GuestDialog } from '../store.ts'
import type { GuestFormProps } from './props.ts'

const DEFAULT_GIB = 10
const MAX_GIB = 16_384

export function AddSpaceForm({
  cluster,
  guest,
  space,
  onClose,
}: GuestFormProps & Pick<GuestDialog, 'space'>) {
  const isVm = guest.type === 'vm'
  const form = useFormModel({
    mount_point: space?.mountPoint ?? '/',
    add_gib: String(space?.gib ?? DEFAULT_GIB),
  })
  const request = {
    title: `Add space to ${formatGuest(guest)}`,
    tool: 'add_space',
    args: {
      guest: guest.vmid,
      mount_point: form.required(form.text('mount_point'), 'Enter a mount point.'),
      add_gib: form.required(form.integer('add_gib', isVm ? 0 : 1, MAX_GIB), 'Enter the space to add.'),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Add space" onClose={onClose}>
      <NumberInput
        name="add_gib"
        label="Space to add (GiB)"
        hint={isVm ? 'Enter 0 to use only the unallocated space of the disk.' : undefined}
      />
      <TextInput name="mount_point" label="Mount point" maxLength={200} />
    </ActionForm>
  )
}
