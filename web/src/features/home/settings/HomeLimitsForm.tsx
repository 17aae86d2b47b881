import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { HomeSettings } from '../../../contract/rest.gen.ts'
import { updateHomeSettings } from '../api.ts'

interface Props {
  readonly settings: HomeSettings
  readonly unit: string
  readonly onChange: () => void
}

/** The allowed thermostat range and service domains. */
export function HomeLimitsForm({ settings, unit, onChange }: Props) {
  const save = useMutation({ mutationFn: updateHomeSettings, onSuccess: onChange })
  const [min, setMin] = useState(String(settings.leastTemperature))
  const [max, setMax] = useState(String(settings.mostTemperature))
  const [domains, setDomains] = useState(settings.domains.join(', '))
  const draft = {
    ...settings,
    leastTemperature: Number(min),
    mostTemperature: Number(max),
    domains: domains.split(/[\s,]+/).filter(Boolean),
  }
  return (
    <Panel title="Limits">
      <div className="stack">
        <Form
          submitLabel="Save limits"
          busyLabel="Saving…"
          busy={save.isPending}
          canSubmit={JSON.stringify(draft) !== JSON.stringify(settings)}
          error={save.error}
          onSubmit={() => save.mutate(draft)}
        >
          <div className="field-row">
            <Field
              label={`Minimum temperature (${unit})`}
              type="number"
              step={0.5}
              value={min}
              onChange={(event) => setMin(event.target.value)}
              required
            />
            <Field
              label={`Maximum temperature (${unit})`}
              type="number"
              step={0.5}
              value={max}
              onChange={(event) => setMax(event.target.value)}
              required
            />
          </div>
          <Field
            label="Allowed service domains"
            value={domains}
            onChange={(event) => setDomains(event.target.value)}
            className="mono"
            hint="Every call needs confirmation. Locks and thermostats have their own tools."
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
          />
        </Form>
      </div>
    </Panel>
  )
}
