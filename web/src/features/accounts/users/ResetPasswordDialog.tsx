import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { NewPasswordField } from '../../../components/forms/NewPasswordField.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { updateUser } from '../../auth/api.ts'

interface Props {
  readonly user: string
  readonly onClose: () => void
  readonly onDone: () => void
}

export function ResetPasswordDialog({ user, onClose, onDone }: Props) {
  const [password, setPassword] = useState('')
  const [keepAccess, setKeepAccess] = useState(false)
  const reset = useMutation({
    mutationFn: () => updateUser(user, { password, keepAccess }),
    onSuccess: onDone,
  })
  return (
    <TitledDialog title={`Reset password of ${user}`} onClose={onClose}>
      <Form
        submitLabel="Reset password"
        busyLabel="Saving…"
        busy={reset.isPending}
        error={reset.error}
        onSubmit={() => reset.mutate()}
        onCancel={onClose}
      >
        <p>All sessions of {user} will end immediately.</p>
        <NewPasswordField user={user} value={password} onChange={setPassword} />
        <Checkbox
          label="Keep API keys, connected apps and wall links"
          hint="Otherwise they are revoked, because anyone who knew the old password could have created them."
          checked={keepAccess}
          onChange={setKeepAccess}
        />
      </Form>
    </TitledDialog>
  )
}
