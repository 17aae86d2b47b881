import { useState } from 'react'
import { updateSpendingCaps } from './api.ts'
import type { CapsView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'

interface Props {
  readonly caps: CapsView
  readonly onDone: () => void
}

const FIXED = 'Set in the configuration, and changed there.'

/** What models may cost; before each call it is made sure that the call keeps within. */
export function SpendingCapsForm({ caps, onDone }: Props) {
  const { busy, refusal, run } = useOrder()
  const [daily, setDaily] = useState(String(caps.dailyUsd))
  const [monthly, setMonthly] = useState(String(caps.monthlyUsd))
  const changed = {
    ...(caps.dailyFixed || Number(daily) === caps.dailyUsd ? {} : { dailyUsd: Number(daily) }),
    ...(caps.monthlyFixed || Number(monthly) === caps.monthlyUsd ? {} : { monthlyUsd: Number(monthly) }),
  }
  const fields = [
    ['A day, in USD', daily, setDaily, caps.dailyFixed, 10_000],
    ['A month, in USD', monthly, setMonthly, caps.monthlyFixed, 100_000],
  ] as const
  return (
    <Form
      submitLabel="Save the caps"
      busyLabel="Saving…"
      busy={busy}
      canSubmit={Object.keys(changed).length > 0}
      error={refusal}
      onSubmit={() => run(async () => void (await updateSpendingCaps(changed))).then((ok) => ok && onDone())}
      extraActions={
        <a className="btn btn-bare" href="/spend">
          What was spent
        </a>
      }
    >
      <div className="entry-pair">
        {fields.map(([label, value, set, fixed, most]) => (
          <Field
            key={label}
            label={label}
            type="number"
            min={0}
            max={most}
            step="any"
            value={value}
            onChange={(event) => set(event.target.value)}
            disabled={fixed}
            hint={fixed ? FIXED : undefined}
            required
          />
        ))}
      </div>
    </Form>
  )
}
