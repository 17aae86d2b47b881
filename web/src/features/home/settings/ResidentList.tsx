import { useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { HomeSettings, Resident } from '../../../contract/rest.gen.ts'
import { useSettingsChange } from '../../../hooks/useSettingsForm.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { HOME_EDITING, type HomeSetup, savePresence } from './homeEditing.ts'
import { ResidentForm } from './ResidentForm.tsx'

type Presence = HomeSettings['presence']

export function ResidentList({ setup }: { readonly setup: HomeSetup }) {
  const update = useSettingsChange({
    ...HOME_EDITING,
    stored: setup,
    save: (loaded, getChange: (current: Presence) => Partial<Presence>) =>
      savePresence(loaded, getChange(loaded.settings.presence)),
  })
  const [edited, setEdited] = useState<Resident | 'new' | null>(null)
  const { presence } = update.loaded.settings
  const { people } = presence
  const clusters = useClusterStore((state) => state.clusters)
  const nodes = Object.entries(clusters).flatMap(([key, { header, nodes: all }]) =>
    [...(all?.keys() ?? [])].map((node) => [`${key}/${node}`, `${node} (${header.name})`] as const),
  )
  const remove = ({ name }: Resident) =>
    update.submit((current) => ({ people: current.people.filter((person) => person.name !== name) }))
  const from = presence.node === null ? '' : `${presence.cluster}/${presence.node}`
  return (
    <Panel title="Residents">
      <div className="stack">
        <Switch
          label="Track presence"
          description={`History is kept for ${presence.keepDays} days. Turning this off deletes it; presence events stay until they expire.`}
          checked={presence.on}
          disabled={update.isSaving}
          onChange={(on) => update.submit(() => ({ on }))}
        />
        <ul className="rows" aria-label="Residents">
          {people.map((person) => (
            <li key={person.name}>
              <div className="row-main">
                <b>{person.name}</b>
                <span className="row-description">
                  {[person.entity, person.phone].filter(Boolean).join(' · ')}
                </span>
              </div>
              <div className="row-buttons">
                <button
                  type="button"
                  className="btn"
                  disabled={update.isSaving}
                  onClick={() => setEdited(person)}
                >
                  Edit<span className="sr-only"> {person.name}</span>
                </button>
                <button
                  type="button"
                  className="btn btn-danger"
                  disabled={update.isSaving}
                  onClick={() => remove(person)}
                >
                  Remove<span className="sr-only"> {person.name}</span>
                </button>
              </div>
            </li>
          ))}
        </ul>
        <div className="form-buttons">
          <button type="button" className="btn" onClick={() => setEdited('new')}>
            Add resident
          </button>
        </div>
        {nodes.length > 0 && (
          <Select
            label="Node that detects phones"
            value={from}
            options={[['', 'None'], ...nodes]}
            onChange={(value) => {
              const [cluster = null, node = null] = value === '' ? [] : value.split('/')
              update.submit(() => ({ cluster, node }))
            }}
          />
        )}
        <ErrorMessage error={update.error} />
        {edited && (
          <TitledDialog
            title={edited === 'new' ? 'Add resident' : edited.name}
            onClose={() => setEdited(null)}
          >
            <ResidentForm
              setup={setup}
              resident={edited === 'new' ? null : edited}
              onClose={() => setEdited(null)}
            />
          </TitledDialog>
        )}
      </div>
    </Panel>
  )
}
