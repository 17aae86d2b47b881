import { useState } from 'react'
import { updateHomeSettings } from '../../home/api.ts'
import type { HomeSettings, Resident } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { Select } from '../../../components/Select.tsx'
import { Switch } from '../../../components/Switch.tsx'
import { ResidentForm } from './ResidentForm.tsx'

interface Props {
  readonly settings: HomeSettings
  readonly onChange: () => void
}

const blank: Resident = { name: '', entity: null, phone: null, face: null }

/** Who lives there, and whether it is noted when they come and go. */
export function ResidentList({ settings, onChange }: Props) {
  const { busy, refusal, run } = useOrder()
  const [asking, setAsking] = useState<number | null>(null)
  const { presence } = settings
  const { people } = presence
  const clusters = useClusterStore((state) => state.clusters)
  const nodes = Object.entries(clusters).flatMap(([key, { header, nodes: all }]) =>
    [...(all?.keys() ?? [])].map((node) => [`${key}/${node}`, `${node} of ${header.name}`] as const),
  )
  const save = (change: Partial<HomeSettings['presence']>) =>
    run(async () => void (await updateHomeSettings({ ...settings, presence: { ...presence, ...change } }))).then(
      (ok) => {
        if (!ok) {
          return
        }
        setAsking(null)
        onChange()
      },
    )
  const from = presence.node === null ? '' : `${presence.cluster}/${presence.node}`
  return (
    <section className="settings-block">
      <h2>Who lives here</h2>
      <Switch
        label="Note who is at home"
        description={`Kept for ${presence.keepDays} days. Switched off, this record is deleted; what the feed of events told of it leaves that later.`}
        checked={presence.on}
        disabled={busy}
        onChange={(on) => void save({ on })}
      />
      <ul className="rows" aria-label="Who lives here">
        {people.map((person, i) => (
          <li key={person.name}>
            <div className="row-main">
              <b>{person.name}</b>
              <span className="row-about">{[person.entity, person.phone].filter(Boolean).join(' · ')}</span>
            </div>
            <div className="row-buttons">
              <button type="button" className="btn" disabled={busy} onClick={() => setAsking(i)}>
                Edit<span className="sr-only"> {person.name}</span>
              </button>
              <button
                type="button"
                className="btn btn-danger"
                disabled={busy}
                onClick={() => void save({ people: people.filter((_, each) => each !== i) })}
              >
                Remove<span className="sr-only"> {person.name}</span>
              </button>
            </div>
          </li>
        ))}
      </ul>
      <div className="form-buttons">
        <button type="button" className="btn" onClick={() => setAsking(people.length)}>
          Add a person
        </button>
      </div>
      {nodes.length > 0 && (
        <Select
          label="Phones are looked for by"
          value={from}
          options={[['', 'no node'], ...nodes]}
          onChange={(to) => {
            const [cluster = null, node = null] = to === '' ? [] : to.split('/')
            void save({ cluster, node })
          }}
        />
      )}
      {asking === null && <ErrorMessage error={refusal} />}
      {asking !== null && (
        <TitledDialog title={people[asking]?.name ?? 'Add a person'} onClose={() => setAsking(null)}>
          <ResidentForm
            before={people[asking] ?? blank}
            busy={busy}
            refusal={refusal}
            onSave={(person) =>
              void save({ people: [...people.slice(0, asking), person, ...people.slice(asking + 1)] })
            }
            onCancel={() => setAsking(null)}
          />
        </TitledDialog>
      )}
    </section>
  )
}
