import { useState } from 'react'
import { updatePolicy } from './api.ts'
import type { Policy } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useHasRole } from '../../auth/store.ts'
import { DescriptionList } from '../../../components/DescriptionList.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { withLimits, findLimitInMessage, policyLimits, type LimitInputs } from './policyLimits.ts'

/** How much programs may do, and how long a call waits for a person. */
export function PolicyLimitsForm({ now, onChanged }: { now: Policy; onChanged: () => void }) {
  const admin = useHasRole('admin')
  if (!admin) {
    return (
      <div className="settings-load">
        <DescriptionList rows={policyLimits.map(({ limit, label }) => [label, String(now[limit])])} />
      </div>
    )
  }
  return <Change now={now} onChanged={onChanged} />
}

function Change({ now, onChanged }: { now: Policy; onChanged: () => void }) {
  const { busy, refusal, run } = useOrder()
  const [typed, setTyped] = useState<LimitInputs>({})
  const [saved, setSaved] = useState(false)
  const wrong = refusal ? findLimitInMessage(refusal.words) : null
  const send = () =>
    run(async () => {
      await updatePolicy(withLimits(typed))
      setTyped({})
      setSaved(true)
      onChanged()
    })
  return (
    <Form
      submitLabel="Save the limits"
      busyLabel="Saving…"
      busy={busy}
      canSubmit={Object.keys(typed).length > 0}
      error={wrong === null ? refusal : null}
      onSubmit={send}
    >
      {policyLimits.map(({ limit, label, hint }) => (
        <Field
          key={limit}
          label={label}
          value={typed[limit] ?? String(now[limit])}
          onChange={(event) => {
            setSaved(false)
            setTyped({ ...typed, [limit]: event.target.value })
          }}
          hint={hint}
          error={wrong === limit ? (refusal?.words ?? null) : null}
          inputMode="numeric"
          pattern="[0-9]{1,6}"
          title="A whole number"
          autoComplete="off"
          required
        />
      ))}
      {saved && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Saved; it holds from now on.
        </p>
      )}
    </Form>
  )
}
