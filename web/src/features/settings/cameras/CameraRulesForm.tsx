import { useState } from 'react'
import { updateCameraRules } from '../../cameras/api.ts'
import { getModels } from '../models/api.ts'
import type { CameraSettingsView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'

interface Props {
  readonly view: CameraSettingsView
  readonly onChange: () => void
}

const turned = (all: readonly string[], name: string, on: boolean) =>
  on ? [...all, name] : all.filter((each) => each !== name)

/** What people are told of, and which pictures may leave the house. */
export function CameraRulesForm({ view: { rules: before, cameras }, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const known = useAnswer('models', getModels)
  const [rules, setRules] = useState(before)
  const [minutes, setMinutes] = useState(String(before.pauseMinutes))
  const entrances = rules.entrances ?? cameras.filter(({ entrance }) => entrance).map(({ name }) => name)
  const save = () =>
    run(() => updateCameraRules({ ...rules, pauseMinutes: Number(minutes) })).then((ok) => ok && onChange())
  const changed = rules !== before || minutes !== String(before.pauseMinutes)
  return (
    <section className="settings-block">
      <h2>What you are told</h2>
      <Form submitLabel="Save" busyLabel="Saving…" busy={busy} canSubmit={changed} error={refusal} onSubmit={save}>
        <label className="tick">
          <input
            type="checkbox"
            checked={rules.alerts}
            onChange={(event) => setRules({ ...rules, alerts: event.target.checked })}
          />
          <span>Tell me when somebody comes to an entrance.</span>
        </label>
        <Field
          label="Then tell of nobody else there for, in minutes"
          type="number"
          min={0}
          max={1_440}
          value={minutes}
          onChange={(event) => setMinutes(event.target.value)}
          required
        />
        <label className="tick">
          <input
            type="checkbox"
            checked={rules.faces}
            onChange={(event) => setRules({ ...rules, faces: event.target.checked })}
          />
          <span>Name people whom Frigate recognizes. Without this no name is read or kept.</span>
        </label>
        <fieldset className="pick-cameras">
          <legend>Entrances</legend>
          {cameras.map(({ name, title }) => (
            <label key={name} className="tick">
              <input
                type="checkbox"
                checked={entrances.includes(name)}
                onChange={(event) =>
                  setRules({ ...rules, entrances: turned(entrances, name, event.target.checked) })
                }
              />
              <span>{title}</span>
            </label>
          ))}
        </fieldset>
        <fieldset className="pick-cameras">
          <legend>Pictures may go to a model outside of your network</legend>
          <p className="entry-hint">
            Only to say what they show, and only when somebody asks. Models at home may look at every camera.
          </p>
          {cameras.map(({ name, title }) => (
            <label key={name} className="tick">
              <input
                type="checkbox"
                checked={rules.cloud.includes(name)}
                onChange={(event) =>
                  setRules({ ...rules, cloud: turned(rules.cloud, name, event.target.checked) })
                }
              />
              <span>{title}</span>
            </label>
          ))}
        </fieldset>
        <Select
          label="Who looks at pictures"
          value={rules.model ?? ''}
          options={[
            ['', 'whichever model can, at home first'],
            ...(known.value?.models ?? []).map(({ name }) => [name, name] as const),
          ]}
          onChange={(model) => setRules({ ...rules, model: model || null })}
        />
      </Form>
    </section>
  )
}
