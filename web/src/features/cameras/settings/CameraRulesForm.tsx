import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import type { CameraSettingsView } from '../../../contract/rest.gen.ts'
import { getModels } from '../../models/api.ts'
import { updateCameraRules } from '../api.ts'

interface Props {
  readonly view: CameraSettingsView
  readonly onChange: () => void
}

const toggleName = (all: readonly string[], name: string, on: boolean) =>
  on ? [...all, name] : all.filter((other) => other !== name)

export function CameraRulesForm({ view: { rules: savedRules, cameras }, onChange }: Props) {
  const update = useMutation({ mutationFn: updateCameraRules, onSuccess: onChange })
  const models = useQuery({ queryKey: ['models'], queryFn: getModels })
  const [rules, setRules] = useState(savedRules)
  const [minutes, setMinutes] = useState(String(savedRules.pauseMinutes))
  const entrances = rules.entrances ?? cameras.filter(({ entrance }) => entrance).map(({ name }) => name)
  const save = () => update.mutate({ ...rules, pauseMinutes: Number(minutes) })
  const changed = rules !== savedRules || minutes !== String(savedRules.pauseMinutes)
  return (
    <Panel title="Alerts and privacy">
      <div className="stack">
        <Form
          submitLabel="Save"
          busyLabel="Saving…"
          busy={update.isPending}
          canSubmit={changed}
          error={update.error}
          onSubmit={save}
        >
          <Checkbox
            label="Notify me when a person is at an entrance"
            checked={rules.alerts}
            onChange={(checked) => setRules({ ...rules, alerts: checked })}
          />
          <Field
            label="Cooldown (minutes)"
            type="number"
            min={0}
            max={1_440}
            value={minutes}
            onChange={(event) => setMinutes(event.target.value)}
            required
          />
          <Checkbox
            label="Show and store the names of recognized people"
            checked={rules.faces}
            onChange={(checked) => setRules({ ...rules, faces: checked })}
          />
          <fieldset className="pick-cameras">
            <legend>Entrances</legend>
            {cameras.length === 0 && <p className="dim">No cameras</p>}
            {cameras.map(({ name, title }) => (
              <Checkbox
                key={name}
                label={title}
                checked={entrances.includes(name)}
                onChange={(checked) =>
                  setRules({ ...rules, entrances: toggleName(entrances, name, checked) })
                }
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
                onChange={(checked) => setRules({ ...rules, cloud: toggleName(rules.cloud, name, checked) })}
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
            onChange={(model) => setRules({ ...rules, model: model || null })}
          />
        </Form>
      </div>
    </Panel>
  )
}
