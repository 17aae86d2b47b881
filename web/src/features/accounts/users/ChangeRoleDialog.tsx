import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../../components/forms/Form.tsx'
import { OptionList } from '../../../components/forms/OptionList.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { UserView } from '../../../contract/rest.gen.ts'
import { updateUser } from '../../auth/api.ts'
import { roleOptions } from './roles.ts'

interface Props {
  readonly user: UserView
  readonly onClose: () => void
  readonly onDone: () => void
}

export function ChangeRoleDialog({ user, onClose, onDone }: Props) {
  const [role, setRole] = useState(user.role)
  const save = useMutation({ mutationFn: () => updateUser(user.name, { role }), onSuccess: onDone })
  return (
    <TitledDialog title={`Role of ${user.name}`} onClose={onClose}>
      <Form
        submitLabel="Save role"
        busyLabel="Saving…"
        busy={save.isPending}
        error={save.error}
        onSubmit={() => save.mutate()}
        onCancel={onClose}
      >
        <p>
          Changing the role ends all sessions of {user.name}, and lowering it restricts their keys and apps
          for good.
        </p>
        <OptionList label="Role" value={role} options={roleOptions} onChange={setRole} />
      </Form>
    </TitledDialog>
  )
}
