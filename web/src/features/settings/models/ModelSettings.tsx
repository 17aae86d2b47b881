import { getModels, deleteModel } from './api.ts'
import type { ModelKind, ModelView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { ModelForm } from './ModelForm.tsx'
import { useDraft } from '../../auth/useDraft.ts'
import { TitledDialog, ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { SpendingCapsForm } from './SpendingCapsForm.tsx'
import { ModelRow } from './ModelRow.tsx'

type Asking =
  | { readonly what: 'add'; readonly kind: ModelKind }
  | { readonly what: 'edit'; readonly model: ModelView }
  | { readonly what: 'remove'; readonly model: ModelView }
  | null

export default function ModelSettings() {
  const asked = useAnswer('models', getModels)
  const [asking, setAsking] = useDraft<Asking>('models', null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setAsking(null)
  }
  const done = () => {
    close()
    asked.reload()
  }
  return (
    <QueryBoundary subject="the models" query={asked}>
      {({ models: all, caps, known }) => (
        <>
          <section className="settings-block">
            <p>
              Who answers in the chat, in this order. What is about the cluster goes to one that can call
              tools, conversation to one that costs nothing.
            </p>
            <ul className="rows" aria-label="Models">
              {all.map((model) => (
                <ModelRow
                  key={model.name}
                  model={model}
                  onEdit={() => setAsking({ what: 'edit', model })}
                  onRemove={() => setAsking({ what: 'remove', model })}
                  onTried={asked.reload}
                />
              ))}
              <li>
                <div className="row-main">
                  <b>
                    <StatusIcon shape="disc" tone="good" label="ready" /> Built-in understanding
                  </b>
                  <span className="row-about">
                    costs nothing · always there · answers plain questions and requests without a model
                  </span>
                </div>
              </li>
            </ul>
            <div className="form-buttons">
              {all.every(({ kind }) => kind !== 'claude') && (
                <button
                  type="button"
                  className="btn btn-strong"
                  onClick={() => setAsking({ what: 'add', kind: 'claude' })}
                >
                  Add Claude
                </button>
              )}
              <button
                type="button"
                className="btn"
                onClick={() => setAsking({ what: 'add', kind: 'openAi' })}
              >
                Add a model of your own
              </button>
            </div>
          </section>
          <section className="settings-block">
            <h2>What they may cost</h2>
            <SpendingCapsForm key={`${caps.dailyUsd} ${caps.monthlyUsd}`} caps={caps} onDone={asked.reload} />
          </section>
          {(asking?.what === 'add' || asking?.what === 'edit') && (
            <TitledDialog title={asking.what === 'edit' ? asking.model.name : titles[asking.kind]} onClose={close}>
              <ModelForm
                kind={asking.what === 'edit' ? asking.model.kind : asking.kind}
                known={known}
                before={asking.what === 'edit' ? asking.model : null}
                onDone={done}
                onCancel={close}
              />
            </TitledDialog>
          )}
          {asking?.what === 'remove' && (
            <ConfirmDialog
              title={`Remove ${asking.model.name}?`}
              action="Remove"
              busy={busy}
              onClose={close}
              onConfirm={() =>
                void run(async () => void (await deleteModel(asking.model.name))).then((ok) => ok && done())
              }
            >
              <p>It is asked no longer, and its key is deleted here. What it has cost stays in the ledger.</p>
              <ErrorMessage error={refusal} />
            </ConfirmDialog>
          )}
        </>
      )}
    </QueryBoundary>
  )
}

const titles = { claude: 'Add Claude', openAi: 'Add a model of your own' } as const
