import { useMutation } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { CurrentPasswordField, isPasswordError } from '../../../components/forms/CurrentPasswordField.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { messageForCode } from '../../../lib/api/messageForCode.ts'
import { updatePassphrase } from '../api.ts'

interface Props {
  readonly isSet: boolean
  readonly onSaved: (passphrase: string) => void
  readonly onCancel?: () => void
  readonly onBack?: (() => void) | null
  readonly extraActions?: ReactNode
}

/** Sets the approval passphrase. The user confirms the change with their account password. */
export function PassphraseForm({ isSet, onSaved, onCancel, onBack, extraActions }: Props) {
  const [passphrase, setPassphrase] = useState('')
  const [visible, setVisible] = useState(false)
  const [password, setPassword] = useState('')
  const save = useMutation({
    mutationFn: () => updatePassphrase(password, passphrase),
    onSuccess: () => {
      setPassphrase('')
      setPassword('')
      onSaved(passphrase)
    },
  })
  const error = save.error
  const passphraseError = messageForCode(error, 'DENY_ARGS')
  return (
    <Form
      submitLabel={isSet ? 'Change passphrase' : 'Set passphrase'}
      busyLabel="Saving…"
      busy={save.isPending}
      error={passphraseError || isPasswordError(error) ? null : error}
      onSubmit={() => save.mutate()}
      onCancel={onCancel}
      onBack={onBack}
      extraActions={extraActions}
    >
      <Field
        label="New passphrase"
        type={visible ? 'text' : 'password'}
        value={passphrase}
        onChange={(event) => setPassphrase(event.target.value)}
        hint="6 to 128 characters. It is stored as a hash and cannot be shown later."
        error={passphraseError}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <Checkbox label="Show passphrase" checked={visible} onChange={setVisible} />
      <CurrentPasswordField value={password} onChange={setPassword} error={error} />
    </Form>
  )
}
