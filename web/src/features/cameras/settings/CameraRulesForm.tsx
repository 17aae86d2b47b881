import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { CameraSettingsView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { modelsQuery } from '../../models/api.ts'
import { cameraSettingsQuery, updateCameraRules } from '../api.ts'

interface Props {
  readonly view: Versioned<CameraSettingsView>
}

const LABELS = {
  alerts: 'Entrance notifications',
  pauseMinutes: 'Cooldown',
  faces: 'Names of recognized people',
  cloud: 'Cameras that cloud models may analyze',
  model: 'Vision model',
}

const toggleName = (all: readonly string[], name: string, on: boolean) =>
  on ? [...all, name] : all.filter((other) => other !== name)

export function CameraRulesForm({ view }: Props) {
  const { cameras } = view
  const client = useQueryClient()
  const models = useQuery(modelsQuery)
  const form = useSettingsForm({
    stored: view,
    toValues: (stored) => ({ ...stored.rules, pauseMinutes: String(stored.rules.pauseMinutes) }),
    save: (values, { version }) =>
      updateCameraRules({ ...values, pauseMinutes: Number(values.pauseMinutes) }, version),
    reload: () => refetchQuery(cameraSettingsQuery),
    onSaved: () => client.invalidateQueries(cameraSettingsQuery),
    labels: LABELS,
  })
  const rules = form.values
  const entrances = rules.entrances ?? cameras.filter(({ entrance }) => entrance).map(({ name }) => name)
  return (
    <Panel title="Alerts and privacy">
      <div className="stack">
        <Form
          submitLabel="Save"
          busyLabel="Saving…"
          busy={form.isSaving}
          canSubmit={form.isChanged}
          error={form.error}
          onSubmit={() => form.submit()}
        >
          <Checkbox
            label="Notify me when a person is at an entrance"
            checked={rules.alerts}
            onChange={(checked) => form.update({ alerts: checked })}
          />
          <Field
            label="Cooldown (minutes)"
            type="number"
            min={0}
            max={1_440}
            value={rules.pauseMinutes}
            onChange={(event) => form.update({ pauseMinutes: event.target.value })}
            required
          />
          <Checkbox
            label="Show and store the names of recognized people"
            checked={rules.faces}
            onChange={(checked) => form.update({ faces: checked })}
          />
          <fieldset className="pick-cameras">
            <legend>Entrances</legend>
            {cameras.length === 0 && <p className="dim">No cameras</p>}
            {cameras.map(({ name, title }) => (
              <Checkbox
                key={name}
                label={title}
                checked={entrances.includes(name)}
                onChange={(checked) => form.update({ entrances: toggleName(entrances, name, checked) })}
              />
            ))}
          </fieldset>
          <fieldset className="pick-cameras">
            <legend>Cameras that cloud models may analyze</legend>
            <p className="entry-hint">
              Images are sent only on request. Local models can analyze every camera.
            </p>
            {cameras.length === 0 && <p className="dim">No cameras</p>}
            {cameras.map(({ name, title }) => (
              <Checkbox
                key={name}
                label={title}
                checked={rules.cloud.includes(name)}
                onChange={(checked) => form.update({ cloud: toggleName(rules.cloud, name, checked) })}
              />
            ))}
          </fieldset>
          <Select
            label="Vision model"
            value={rules.model ?? ''}
            options={[
              ['', 'Automatic (local models first)'],
              ...(models.data?.models ?? []).map(({ name }) => [name, name] as const),
            ]}
            onChange={(model) => form.update({ model: model || null })}
          />
        </Form>
      </div>
    </Panel>
  )
}
