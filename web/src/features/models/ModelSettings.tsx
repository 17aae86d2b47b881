import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { ModelView } from '../../contract/rest.gen.ts'
import { useDraft } from '../auth/useDraft.ts'
import { deleteModel, modelsQuery } from './api.ts'
import { ModelForm } from './ModelForm.tsx'
import { ModelRow } from './ModelRow.tsx'
import { SpendingCapsForm } from './SpendingCapsForm.tsx'

type ModelDialog =
  | { readonly action: 'add' }
  | { readonly action: 'edit' | 'remove'; readonly model: ModelView }

export default function ModelSettings() {
  const query = useQuery(modelsQuery)
  const [dialog, setDialog] = useDraft<ModelDialog | null>('models', null)
  const refresh = () => void query.refetch()
  const close = () => setDialog(null)
  const closeAndRefresh = () => {
    close()
    refresh()
  }
  return (
    <QueryBoundary subject="models" query={query}>
      {(view) => (
        <>
          <Panel title="Language models">
            <p className="dim">The assistant tries the strongest model first.</p>
            <ul className="rows" aria-label="Models">
              {view.models.map((model) => (
                <ModelRow
                  key={model.name}
                  model={model}
                  onEdit={() => setDialog({ action: 'edit', model })}
                  onRemove={() => setDialog({ action: 'remove', model })}
                  onChanged={refresh}
                />
              ))}
              <li>
                <div className="row-main">
                  <b>
                    <StatusIcon shape="disc" tone="good" label="Ready" /> Built-in assistant
                  </b>
                  <span className="row-description">
                    Free · Always available · Handles common requests without a model
                  </span>
                </div>
              </li>
            </ul>
            <div className="inline">
              <button type="button" className="btn btn-strong" onClick={() => setDialog({ action: 'add' })}>
                Add model…
              </button>
            </div>
          </Panel>
          <Panel title="Spending caps" link={{ label: 'View spending', to: '/spend' }}>
            <SpendingCapsForm caps={view.caps} />
          </Panel>
          {dialog?.action === 'add' && (
            <TitledDialog title="Add model" onClose={close}>
              <ModelForm view={view} onDone={closeAndRefresh} onCancel={close} />
            </TitledDialog>
          )}
          {dialog?.action === 'edit' && (
            <TitledDialog title={`Edit ${dialog.model.name}`} onClose={close}>
              <ModelForm view={view} existing={dialog.model} onDone={closeAndRefresh} onCancel={close} />
            </TitledDialog>
          )}
          {dialog?.action === 'remove' && (
            <RemoveDialog
              title={`Remove ${dialog.model.name}?`}
              confirmLabel="Remove model"
              target={{ kind: 'model', id: dialog.model.name }}
              version={dialog.model.version}
              remove={(version) => deleteModel(dialog.model.name, version)}
              onDone={closeAndRefresh}
              onClose={close}
            >
              <p>The model and its stored API key will be deleted. Its spending history is kept.</p>
            </RemoveDialog>
          )}
        </>
      )}
    </QueryBoundary>
  )
}
