import { useState } from 'react'
import { updateUser } from '../../auth/api.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Form } from '../../../components/Form.tsx'
import { NewPasswordField } from '../../../components/NewPasswordField.tsx'

interface Props {
  readonly user: string
  readonly onClose: () => void
  readonly onDone: () => void
}

export function ResetPasswordDialog({ user, onClose, onDone }: Props) {
  const { busy, refusal, run } = useOrder()
  const [password, setPassword] = useState('')
  const submit = () => {
    void run(async () => void (await updateUser(user, { password }))).then((ok) => ok && onDone())
  }
  return (
    <TitledDialog title={`New password for ${user}`} onClose={onClose}>
      <Form
        submitLabel="Set the password"
        busyLabel="Setting…"
        busy={busy}
        error={refusal}
        onSubmit={submit}
        onCancel={onClose}
      >
        <p>All sessions of {user} end at once.</p>
        <NewPasswordField user={user} value={password} onChange={setPassword} />
      </Form>
    </TitledDialog>
  )
}
