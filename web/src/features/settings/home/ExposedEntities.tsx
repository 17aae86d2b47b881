import { useState } from 'react'
import { searchEntities, updateHomeSettings } from '../../home/api.ts'
import type { HomeEntityView, HomeSettings } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatCount } from '../../../lib/format.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

interface Props {
  readonly settings: HomeSettings
  readonly onChange: () => void
}

/** What of the house is shown and may be used, under which names. */
export function ExposedEntities({ settings, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [adding, setAdding] = useState(false)
  const exposed = settings.entities
  const save = (next: HomeSettings['entities']) =>
    run(async () => void (await updateHomeSettings({ ...settings, entities: next }))).then((ok) => ok && onChange())
  return (
    <section className="settings-block">
      <h2>What is exposed</h2>
      <p>
        Jarvis and its assistant see and use these alone, by the names that they have here. Unlocking always
        asks for a person’s consent.
      </p>
      <ul className="rows" aria-label="What is exposed">
        {exposed.map(({ id, name }) => (
          <li key={id}>
            <div className="row-main">
              <b>{name}</b>
              <span className="row-about">{id}</span>
            </div>
            <div className="row-buttons">
              <button
                type="button"
                className="btn btn-danger"
                disabled={busy}
                onClick={() => void save(exposed.filter((each) => each.id !== id))}
              >
                Remove<span className="sr-only"> {name}</span>
              </button>
            </div>
          </li>
        ))}
      </ul>
      <div className="form-buttons">
        <button type="button" className="btn" onClick={() => setAdding(true)}>
          Expose something
        </button>
      </div>
      {!adding && <ErrorMessage error={refusal} />}
      {adding && (
        <TitledDialog title="Expose something" onClose={() => setAdding(false)}>
          <Choice
            taken={exposed.map(({ id }) => id)}
            busy={busy}
            onChoose={({ id, name }) => void save([...exposed, { id, name: name.slice(0, 60) }])}
          />
          <ErrorMessage error={refusal} />
          <div className="ask-buttons">
            <button type="button" className="btn" onClick={() => setAdding(false)}>
              Done
            </button>
          </div>
        </TitledDialog>
      )}
    </section>
  )
}

interface ChoiceProps {
  readonly taken: readonly string[]
  readonly busy: boolean
  readonly onChoose: (thing: HomeEntityView) => void
}

function Choice({ taken, busy, onChoose }: ChoiceProps) {
  const [text, setText] = useState('')
  const asked = useAnswer(`entities ${text}`, () => searchEntities(text))
  return (
    <>
      <Field
        label="Search"
        value={text}
        onChange={(event) => setText(event.target.value)}
        placeholder="door, thermostat, light.kitchen"
        maxLength={100}
        autoComplete="off"
      />
      <QueryBoundary subject="what Home Assistant has" query={asked} lines={3}>
        {({ items, total }) => (
          <>
            <ul className="rows table-box table-tall" aria-label="What Home Assistant has">
              {items
                .filter(({ id }) => !taken.includes(id))
                .map((thing) => (
                  <li key={thing.id}>
                    <div className="row-main">
                      <b>{thing.name}</b>
                      <span className="row-about">
                        {thing.id} · {thing.state}
                      </span>
                    </div>
                    <button type="button" className="btn" disabled={busy} onClick={() => onChoose(thing)}>
                      Expose<span className="sr-only"> {thing.name}</span>
                    </button>
                  </li>
                ))}
            </ul>
            {total > items.length && (
              <p className="row-about">{formatCount(total - items.length, 'more')}: search for them.</p>
            )}
          </>
        )}
      </QueryBoundary>
    </>
  )
}
