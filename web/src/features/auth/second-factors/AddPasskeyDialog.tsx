import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import type { RecoveryCodesResponse } from '../../../contract/rest.gen.ts'
import { addPasskey, beginPasskey } from './api.ts'
import { PasswordDialog } from './PasswordDialog.tsx'
import { createPasskey } from './passkeys.ts'

interface Props {
  readonly onAdded: (response: RecoveryCodesResponse) => void
  readonly onClose: () => void
}

export function AddPasskeyDialog({ onAdded, onClose }: Props) {
  const [name, setName] = useState('')
  const add = async (password: string) => {
    const passkey = await createPasskey(await beginPasskey(password))
    onAdded(await addPasskey(name.trim(), passkey))
  }
  return (
    <PasswordDialog title="Add passkey" submitLabel="Create passkey" onSubmit={add} onClose={onClose}>
      <Field
        label="Name"
        hint={`For example, the device that stores it. The passkey works only at ${window.location.hostname}.`}
        maxLength={64}
        pattern=".*\S.*"
        value={name}
        onChange={(event) => setName(event.target.value)}
        required
      />
    </PasswordDialog>
  )
}
