import { useState } from 'react'
import { updateHomeSettings } from '../../home/api.ts'
import type { HomeSettings } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'

interface Props {
  readonly settings: HomeSettings
  readonly unit: string
  readonly onChange: () => void
}

/** How far thermostats may be turned, and whose services may be called. */
export function HomeLimitsForm({ settings, unit, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [least, setLeast] = useState(String(settings.leastTemperature))
  const [most, setMost] = useState(String(settings.mostTemperature))
  const [domains, setDomains] = useState(settings.domains.join(', '))
  const draft = {
    ...settings,
    leastTemperature: Number(least),
    mostTemperature: Number(most),
    domains: domains.split(/[\s,]+/).filter(Boolean),
  }
  const send = () => run(async () => void (await updateHomeSettings(draft))).then((ok) => ok && onChange())
  return (
    <section className="settings-block">
      <h2>Bounds</h2>
      <Form
        submitLabel="Save the bounds"
        busyLabel="Saving…"
        busy={busy}
        canSubmit={JSON.stringify(draft) !== JSON.stringify(settings)}
        error={refusal}
        onSubmit={send}
      >
        <div className="entry-pair">
          <Field
            label={`Thermostats at least, in ${unit}`}
            type="number"
            step={0.5}
            value={least}
            onChange={(event) => setLeast(event.target.value)}
            required
          />
          <Field
            label={`Thermostats at most, in ${unit}`}
            type="number"
            step={0.5}
            value={most}
            onChange={(event) => setMost(event.target.value)}
            required
          />
        </div>
        <Field
          label="Domains whose services may be called"
          value={domains}
          onChange={(event) => setDomains(event.target.value)}
          className="mono-field"
          hint="Each call waits for a person’s consent. Locks and thermostats have tools of their own."
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
        />
      </Form>
    </section>
  )
}
