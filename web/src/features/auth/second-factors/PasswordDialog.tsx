import { useMutation } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'

interface Props {
  readonly title: string
  readonly submitLabel: string
  readonly danger?: boolean
  readonly onSubmit: (password: string) => Promise<void>
  readonly onClose: () => void
  readonly children?: ReactNode
}

/** A change that needs the user's password. The dialog stays open and shows the error if the change fails. */
export function PasswordDialog({ title, submitLabel, danger, onSubmit, onClose, children }: Props) {
  const [password, setPassword] = useState('')
  const submit = useMutation({ mutationFn: () => onSubmit(password) })
  return (
    <TitledDialog title={title} onClose={onClose}>
      <Form
        submitLabel={submitLabel}
        danger={danger}
        busy={submit.isPending}
        error={isPasswordError(submit.error) ? null : submit.error}
        onSubmit={() => submit.mutate()}
        onCancel={onClose}
      >
        {children}
        <CurrentPasswordField value={password} onChange={setPassword} error={submit.error} />
      </Form>
    </TitledDialog>
  )
}
