import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../components/forms/CurrentPasswordField.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { describeError } from '../../lib/api/errors.ts'
import { createBreakGlassSession } from '../safety/api.ts'
import { refreshGateState } from '../safety/live.ts'
import { useKillSwitchActive } from '../safety/store.ts'

export function BreakGlassDialog({ onClose }: { readonly onClose: () => void }) {
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const killSwitchActive = useKillSwitchActive()
  const start = useMutation({
    mutationFn: async () => {
      await createBreakGlassSession(password, reason.trim())
      await refreshGateState()
    },
    onSuccess: onClose,
  })
  const error = start.error && describeError(start.error)
  const reasonError = error?.status === 400 ? error.message : null
  return (
    <TitledDialog title="Start break-glass?" onClose={onClose}>
      <Form
        submitLabel="Start break-glass"
        busyLabel="Starting…"
        busy={start.isPending}
        danger
        error={reasonError || isPasswordError(error) ? null : error}
        onSubmit={() => start.mutate()}
        onCancel={onClose}
      >
        <p>
          For ten minutes, your actions in this session run without confirmation or passphrase. All users see
          your name and reason, and the audit log records them. Protected targets stay protected.
        </p>
        {killSwitchActive && (
          <p className="text-warn" role="status">
            The kill switch is on. Break-glass does not override it.
          </p>
        )}
        <Field
          label="Reason"
          value={reason}
          onChange={(event) => setReason(event.target.value)}
          hint="5 to 500 characters, shown to all users."
          error={reasonError}
          maxLength={500}
          autoComplete="off"
          required
        />
        <CurrentPasswordField value={password} onChange={setPassword} error={error} />
      </Form>
    </TitledDialog>
  )
}
