import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../../components/forms/Form.tsx'
import { ScopeFields } from '../../../components/forms/ScopeFields.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { UserView } from '../../../contract/rest.gen.ts'
import { updateUser } from '../../auth/api.ts'

interface Props {
  readonly user: UserView
  readonly onClose: () => void
  readonly onDone: () => void
}

export function EditScopeDialog({ user, onClose, onDone }: Props) {
  const [scope, setScope] = useState(user.scope ?? null)
  const save = useMutation({ mutationFn: () => updateUser(user.name, { scope }), onSuccess: onDone })
  return (
    <TitledDialog title={`Scope of ${user.name}`} onClose={onClose}>
      <Form
        submitLabel="Save scope"
        busyLabel="Saving…"
        busy={save.isPending}
        error={save.error}
        onSubmit={() => save.mutate()}
        onCancel={onClose}
      >
        <p>
          Changing the scope ends all sessions of {user.name}, and narrowing it restricts their keys, apps and
          schedules for good.
        </p>
        <ScopeFields value={scope} onChange={setScope} />
      </Form>
    </TitledDialog>
  )
}
