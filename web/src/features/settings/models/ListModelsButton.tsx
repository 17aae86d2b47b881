import { getAvailableModels } from './api.ts'
import type { AvailableModel } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import type { ModelFormValues } from './modelFormValues.ts'

interface Props {
  readonly draft: ModelFormValues
  readonly onListed: (models: readonly AvailableModel[]) => void
}

/** Asks the provider which models it offers, with the address and key in the form. */
export function ListModelsButton({ draft, onListed }: Props) {
  const { busy, refusal, run } = useOrder()
  const list = async () => {
    const key = draft.key.trim()
    const { models } = await getAvailableModels({
      kind: draft.kind,
      ...(draft.kind === 'claude' ? {} : { name: draft.name.trim(), address: draft.address.trim() }),
      ...(key === '' ? {} : { key }),
    })
    onListed(models)
  }
  return (
    <>
      <div className="form-buttons">
        <button type="button" className="btn" disabled={busy} onClick={() => void run(list)}>
          {busy ? 'Listing models…' : 'List models'}
        </button>
      </div>
      <ErrorMessage error={refusal} />
    </>
  )
}
