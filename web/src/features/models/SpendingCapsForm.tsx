import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import type { CapsView } from '../../contract/rest.gen.ts'
import { updateSpendingCaps } from './api.ts'

interface Props {
  readonly caps: CapsView
  readonly onDone: () => void
}

/** The daily and monthly spending caps, which the server checks before each model request. */
export function SpendingCapsForm({ caps, onDone }: Props) {
  const [daily, setDaily] = useState(String(caps.dailyUsd))
  const [monthly, setMonthly] = useState(String(caps.monthlyUsd))
  const changes = {
    ...(caps.dailyFixed || Number(daily) === caps.dailyUsd ? {} : { dailyUsd: Number(daily) }),
    ...(caps.monthlyFixed || Number(monthly) === caps.monthlyUsd ? {} : { monthlyUsd: Number(monthly) }),
  }
  const save = useMutation({ mutationFn: () => updateSpendingCaps(changes), onSuccess: onDone })
  const fields = [
    { label: 'Daily cap (USD)', value: daily, setValue: setDaily, fixed: caps.dailyFixed, max: 10_000 },
    {
      label: 'Monthly cap (USD)',
      value: monthly,
      setValue: setMonthly,
      fixed: caps.monthlyFixed,
      max: 100_000,
    },
  ]
  return (
    <Form
      submitLabel="Save caps"
      busyLabel="Saving…"
      busy={save.isPending}
      canSubmit={Object.keys(changes).length > 0}
      error={save.error}
      onSubmit={() => save.mutate()}
    >
      <div className="field-row">
        {fields.map(({ label, value, setValue, fixed, max }) => (
          <Field
            key={label}
            label={label}
            type="number"
            min={0}
            max={max}
            step="any"
            value={value}
            onChange={(event) => setValue(event.target.value)}
            disabled={fixed}
            hint={fixed ? 'Set in the server configuration.' : undefined}
            required
          />
        ))}
      </div>
    </Form>
  )
}
