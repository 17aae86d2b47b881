import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { NewPasswordField } from '../../../components/forms/NewPasswordField.tsx'
import { OptionList } from '../../../components/forms/OptionList.tsx'
import { ScopeFields } from '../../../components/forms/ScopeFields.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { AccessScope, AccountRole } from '../../../contract/rest.gen.ts'
import { messageForCode } from '../../../lib/api/messageForCode.ts'
import { createUser } from '../../auth/api.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { roleOptions } from './roles.ts'

export function AddUserDialog({ onClose, onDone }: { onClose: () => void; onDone: () => void }) {
  const [name, setName] = useDraft('account name', '')
  const [role, setRole] = useDraft<AccountRole>('account role', 'viewer')
  const [password, setPassword] = useState('')
  const [scope, setScope] = useDraft<AccessScope | null>('account scope', null)
  const isAdmin = role === 'admin'
  const create = useMutation({
    mutationFn: () => createUser(name, role, password, isAdmin ? null : scope),
    onSuccess: onDone,
  })
  const nameError = messageForCode(create.error, 'USER_EXISTS')
  return (
    <TitledDialog title="Add user" onClose={onClose}>
      <Form
        submitLabel="Add user"
        busyLabel="Adding…"
        busy={create.isPending}
        error={nameError ? null : create.error}
        onSubmit={() => create.mutate()}
        onCancel={onClose}
      >
        <Field
          label="Name"
          value={name}
          onChange={(event) => setName(event.target.value)}
          pattern="[a-z0-9._\-]{1,64}"
          title="Lowercase letters, digits, dots, underscores and hyphens"
          hint="Lowercase letters, digits, dots, underscores and hyphens."
          error={nameError}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
        <OptionList label="Role" value={role} options={roleOptions} onChange={setRole} />
        {!isAdmin && <ScopeFields value={scope} onChange={setScope} />}
        <NewPasswordField user={name} value={password} onChange={setPassword} />
      </Form>
    </TitledDialog>
  )
}
