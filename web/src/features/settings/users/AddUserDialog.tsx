import { useState } from 'react'
import { createUser } from '../../auth/api.ts'
import type { Role } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { NewPasswordField } from '../../../components/NewPasswordField.tsx'
import { roleOptions } from './roles.ts'

export function AddUserDialog({ onClose, onDone }: { onClose: () => void; onDone: () => void }) {
  const { busy, refusal, run } = useOrder()
  const [name, setName] = useDraft('account name', '')
  const [role, setRole] = useDraft<Role>('account role', 'viewer')
  const [password, setPassword] = useState('')
  const submit = () => {
    void run(async () => void (await createUser(name, role, password))).then((ok) => ok && onDone())
  }
  return (
    <TitledDialog title="Add an account" onClose={onClose}>
      <Form
        submitLabel="Add"
        busyLabel="Adding…"
        busy={busy}
        error={refusal?.code === 'USER_EXISTS' ? null : refusal}
        onSubmit={submit}
        onCancel={onClose}
      >
        <Field
          label="Name"
          value={name}
          onChange={(event) => setName(event.target.value)}
          pattern="[a-z0-9._\-]{1,64}"
          title="Lower-case letters, digits, dot, underscore and hyphen"
          hint="Lower-case letters, digits, dot, underscore and hyphen."
          error={refusal?.code === 'USER_EXISTS' ? refusal.words : null}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
        <fieldset className="pick">
          <legend>Role</legend>
          {roleOptions.map((each) => (
            <label key={each.role}>
              <input
                type="radio"
                name="role"
                checked={role === each.role}
                onChange={() => setRole(each.role)}
              />
              <b>{each.role}</b>
              <span>{each.words}</span>
            </label>
          ))}
        </fieldset>
        <NewPasswordField user={name} value={password} onChange={setPassword} />
      </Form>
    </TitledDialog>
  )
}
