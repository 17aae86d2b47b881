import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { Field } from '../../../../../components/forms/Field.tsx'
import { Form } from '../../../../../components/forms/Form.tsx'
import { NewPasswordField } from '../../../../../components/forms/NewPasswordField.tsx'
import { StatusIcon } from '../../../../../components/status/StatusIcon.tsx'
import { signUp } from '../../../../../features/auth/session.ts'
import { useSessionStore } from '../../../../../features/auth/store.ts'
import { describeError } from '../../../../../lib/api/errors.ts'
import { messageForCode } from '../../../../../lib/api/messageForCode.ts'
import { navigate } from '../../../../../lib/routing/navigation.ts'
import { isOnlyDemoRunning } from '../../redirects.ts'
import { StepButtons } from '../../StepButtons.tsx'
import { clearSetupToken, useSetupTokenStore } from '../../setupTokenStore.ts'
import type { StepProps } from '../../step.ts'

/** Accepts the token alone or the whole setup link. */
const extractSetupToken = (pasted: string) => pasted.trim().replace(/^.*#/, '')

export default function AdminStep({ onDone }: StepProps) {
  const user = useSessionStore((session) => session.user)
  if (user === null) {
    return <CreateAdminForm onDone={onDone} />
  }
  return (
    <div className="stack">
      <p>
        <StatusIcon shape="disc" tone="good" /> You are signed in as <b>{user}</b> with the administrator
        role.
      </p>
      <StepButtons onBack={null}>
        <button type="button" className="btn btn-strong" onClick={onDone}>
          Next
        </button>
      </StepButtons>
    </div>
  )
}

function CreateAdminForm({ onDone }: { onDone: () => void }) {
  const [user, setUser] = useState('admin')
  const [password, setPassword] = useState('')
  const [pastedToken, setPastedToken] = useState('')
  const linkToken = useSetupTokenStore((state) => state.token)
  const { mutate, reset, isPending, error } = useMutation({
    mutationFn: () => signUp(linkToken || extractSetupToken(pastedToken), user, password),
    onSuccess: async () => {
      clearSetupToken()
      if (await isOnlyDemoRunning()) {
        navigate('/', true)
      } else {
        onDone()
      }
    },
  })
  // An error about the previous link does not apply to a newly opened one.
  useEffect(() => {
    if (linkToken) {
      reset()
    }
  }, [linkToken, reset])
  const tokenError = messageForCode(error, 'SETUP_TOKEN')

  return (
    <Form
      submitLabel="Create account"
      busyLabel="Creating…"
      busy={isPending}
      error={tokenError ? null : error}
      onSubmit={() => mutate()}
      extraActions={
        describeError(error).code === 'SETUP_DONE' && (
          <Link className="btn" to="/">
            Sign in
          </Link>
        )
      }
    >
      <p>Create the administrator account. You can add users with fewer permissions later.</p>
      {linkToken && !tokenError ? (
        <p className="entry-hint">
          <StatusIcon shape="disc" tone="good" /> Using the token from the setup link.
        </p>
      ) : (
        <Field
          label="One-time token"
          value={pastedToken}
          onChange={(event) => {
            clearSetupToken()
            setPastedToken(event.target.value)
          }}
          className="mono"
          hint="The server printed a setup link to its console or log when it started. Open that link, or paste it here."
          error={tokenError}
          autoComplete="off"
          spellCheck={false}
          required
        />
      )}
      <Field
        label="User name"
        value={user}
        onChange={(event) => setUser(event.target.value)}
        pattern="[a-z0-9._\-]{1,64}"
        title="Lowercase letters, digits, dots, underscores and hyphens"
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <NewPasswordField user={user} value={password} onChange={setPassword} />
    </Form>
  )
}
