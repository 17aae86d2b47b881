import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { HomeSettings, Resident } from '../../../contract/rest.gen.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { updateHomeSettings } from '../api.ts'
import { ResidentForm } from './ResidentForm.tsx'

interface Props {
  readonly settings: HomeSettings
  readonly onChange: () => void
}

const emptyResident: Resident = { name: '', entity: null, phone: null, face: null }

export function ResidentList({ settings, onChange }: Props) {
  const update = useMutation({
    mutationFn: updateHomeSettings,
    onSuccess: () => {
      setEditingIndex(null)
      onChange()
    },
  })
  const [editingIndex, setEditingIndex] = useState<number | null>(null)
  const { presence } = settings
  const { people } = presence
  const clusters = useClusterStore((state) => state.clusters)
  const nodes = Object.entries(clusters).flatMap(([key, { header, nodes: all }]) =>
    [...(all?.keys() ?? [])].map((node) => [`${key}/${node}`, `${node} (${header.name})`] as const),
  )
  const save = (change: Partial<HomeSettings['presence']>) =>
    update.mutate({ ...settings, presence: { ...presence, ...change } })
  const from = presence.node === null ? '' : `${presence.cluster}/${presence.node}`
  return (
    <Panel title="Residents">
      <div className="stack">
        <Switch
          label="Track presence"
          description={`History is kept for ${presence.keepDays} days. Turning this off deletes it; presence events stay until they expire.`}
          checked={presence.on}
          disabled={update.isPending}
          onChange={(on) => void save({ on })}
        />
        <ul className="rows" aria-label="Residents">
          {people.map((person, i) => (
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
                  disabled={update.isPending}
                  onClick={() => setEditingIndex(i)}
                >
                  Edit<span className="sr-only"> {person.name}</span>
                </button>
                <button
                  type="button"
                  className="btn btn-danger"
                  disabled={update.isPending}
                  onClick={() => void save({ people: people.filter((_, index) => index !== i) })}
                >
                  Remove<span className="sr-only"> {person.name}</span>
                </button>
              </div>
            </li>
          ))}
        </ul>
        <div className="form-buttons">
          <button type="button" className="btn" onClick={() => setEditingIndex(people.length)}>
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
              void save({ cluster, node })
            }}
          />
        )}
        {editingIndex === null && <ErrorMessage error={update.error} />}
        {editingIndex !== null && (
          <TitledDialog
            title={people[editingIndex]?.name ?? 'Add resident'}
            onClose={() => setEditingIndex(null)}
          >
            <ResidentForm
              resident={people[editingIndex] ?? emptyResident}
              busy={update.isPending}
              error={update.error}
              onSave={(person) =>
                void save({
                  people: [...people.slice(0, editingIndex), person, ...people.slice(editingIndex + 1)],
                })
              }
              onCancel={() => setEditingIndex(null)}
            />
          </TitledDialog>
        )}
      </div>
    </Panel>
  )
}
