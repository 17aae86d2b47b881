import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { HomeEntityView } from '../../../contract/rest.gen.ts'
import { useSettingsChange } from '../../../hooks/useSettingsForm.ts'
import { formatCount } from '../../../lib/format.ts'
import { searchEntities } from '../api.ts'
import { HOME_EDITING, type HomeSetup, saveHomeSettings } from './homeEditing.ts'

interface EntityChange {
  readonly id: string
  /** Null removes the entity. */
  readonly name: string | null
}

export function ExposedEntities({ setup }: { readonly setup: HomeSetup }) {
  const update = useSettingsChange({
    ...HOME_EDITING,
    stored: setup,
    save: (loaded, { id, name }: EntityChange) => {
      const others = loaded.settings.entities.filter((entity) => entity.id !== id)
      return saveHomeSettings(loaded, { entities: name === null ? others : [...others, { id, name }] })
    },
  })
  const [adding, setAdding] = useState(false)
  const exposed = update.loaded.settings.entities
  return (
    <Panel title="Exposed entities">
      <div className="stack">
        <p>
          Jarvis can see and control only these entities, by the names shown here. Unlocking a door always
          needs confirmation.
        </p>
        <ul className="rows" aria-label="Exposed entities">
          {exposed.map(({ id, name }) => (
            <li key={id}>
              <div className="row-main">
                <b>{name}</b>
                <span className="row-description">{id}</span>
              </div>
              <div className="row-buttons">
                <button
                  type="button"
                  className="btn btn-danger"
                  disabled={update.isSaving}
                  onClick={() => update.submit({ id, name: null })}
                >
                  Remove<span className="sr-only"> {name}</span>
                </button>
              </div>
            </li>
          ))}
        </ul>
        <div className="form-buttons">
          <button type="button" className="btn" onClick={() => setAdding(true)}>
            Expose entities
          </button>
        </div>
        {!adding && <ErrorMessage error={update.error} />}
        {adding && (
          <TitledDialog title="Expose entities" onClose={() => setAdding(false)}>
            <EntityPicker
              exposedIds={exposed.map(({ id }) => id)}
              busy={update.isSaving}
              onSelect={({ id, name }) => update.submit({ id, name: name.slice(0, 60) })}
            />
            <ErrorMessage error={update.error} />
            <div className="dialog-actions">
              <button type="button" className="btn" onClick={() => setAdding(false)}>
                Done
              </button>
            </div>
          </TitledDialog>
        )}
      </div>
    </Panel>
  )
}

interface EntityPickerProps {
  readonly exposedIds: readonly string[]
  readonly busy: boolean
  readonly onSelect: (entity: HomeEntityView) => void
}

function EntityPicker({ exposedIds, busy, onSelect }: EntityPickerProps) {
  const [text, setText] = useState('')
  const query = useQuery({ queryKey: ['homeEntities', null, text], queryFn: () => searchEntities(text) })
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
      <QueryBoundary subject="entities" query={query} lines={3}>
        {({ items, total }) => (
          <>
            <ul className="rows" aria-label="Available entities">
              {items
                .filter(({ id }) => !exposedIds.includes(id))
                .map((entity) => (
                  <li key={entity.id}>
                    <div className="row-main">
                      <b>{entity.name}</b>
                      <span className="row-description">
                        {entity.id} · {entity.state}
                      </span>
                    </div>
                    <button type="button" className="btn" disabled={busy} onClick={() => onSelect(entity)}>
                      Expose<span className="sr-only"> {entity.name}</span>
                    </button>
                  </li>
                ))}
            </ul>
            {total > items.length && (
              <p className="row-description">
                {formatCount(total - items.length, 'more entity', 'more entities')}. Refine the search.
              </p>
            )}
          </>
        )}
      </QueryBoundary>
    </>
  )
}
