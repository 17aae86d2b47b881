import { useState } from 'react'
import { startBreakGlass } from '../actions/runTool.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { useKillSwitchActive } from './store.ts'
import { TitledDialog } from '../../components/TitledDialog.tsx'
import { Field } from '../../components/Field.tsx'
import { Form } from '../../components/Form.tsx'
import { isPasswordError, CurrentPasswordField } from '../../components/CurrentPasswordField.tsx'

/** For an administrator in an emergency: what it does and who will see it, the reason, and the password once more. */
export function BreakGlassDialog({ onClose }: { onClose: () => void }) {
  const { busy, refusal, run } = useOrder()
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const killed = useKillSwitchActive()
  const ofReason = refusal?.status === 400
  const send = async () => {
    if (await run(() => startBreakGlass(password, reason.trim()))) {
      onClose()
    }
  }
  return (
    <TitledDialog title="Break the glass?" onClose={onClose}>
      <Form
        submitLabel="Break the glass"
        busyLabel="Working…"
        busy={busy}
        error={ofReason || isPasswordError(refusal) ? null : refusal}
        onSubmit={send}
        onCancel={onClose}
      >
        <p>
          For ten minutes your own RED and ORANGE calls, in this session, run without being asked about.
          Everybody sees who did this and why, and it stands in the audit. What is protected stays so.
        </p>
        {killed && (
          <p className="entry-problem" role="status">
            The kill switch is on: as long as it is, nothing may be changed with a broken glass either.
          </p>
        )}
        <Field
          label="Reason"
          value={reason}
          onChange={(event) => setReason(event.target.value)}
          hint="5 to 500 characters, shown to everybody."
          error={ofReason ? refusal.words : null}
          maxLength={500}
          autoComplete="off"
          required
        />
        <CurrentPasswordField value={password} onChange={setPassword} error={refusal} />
      </Form>
    </TitledDialog>
  )
}
