import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { HOME_EDITING, type HomeSetup, saveHomeSettings } from './homeEditing.ts'

/** The allowed thermostat range and service domains. */
export function HomeLimitsForm({ setup }: { readonly setup: HomeSetup }) {
  const { unit } = setup
  const form = useSettingsForm({
    ...HOME_EDITING,
    stored: setup,
    toValues: ({ settings }) => ({
      leastTemperature: String(settings.leastTemperature),
      mostTemperature: String(settings.mostTemperature),
      domains: settings.domains.join(', '),
    }),
    save: (values, loaded) =>
      saveHomeSettings(loaded, {
        leastTemperature: Number(values.leastTemperature),
        mostTemperature: Number(values.mostTemperature),
        domains: values.domains.split(/[\s,]+/).filter(Boolean),
      }),
  })
  const { leastTemperature: min, mostTemperature: max, domains } = form.values
  return (
    <Panel title="Limits">
      <div className="stack">
        <Form
          submitLabel="Save limits"
          busyLabel="Saving…"
          busy={form.isSaving}
          canSubmit={form.isChanged}
          error={form.error}
          onSubmit={() => form.submit()}
        >
          <div className="field-row">
            <Field
              label={`Minimum temperature (${unit})`}
              type="number"
              step={0.5}
              value={min}
              onChange={(event) => form.update({ leastTemperature: event.target.value })}
              required
            />
            <Field
              label={`Maximum temperature (${unit})`}
              type="number"
              step={0.5}
              value={max}
              onChange={(event) => form.update({ mostTemperature: event.target.value })}
              required
            />
          </div>
          <Field
            label="Allowed service domains"
            value={domains}
            onChange={(event) => form.update({ domains: event.target.value })}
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
