import { useMutation } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { AvailableModel } from '../../contract/rest.gen.ts'
import { getAvailableModels } from './api.ts'
import type { ModelFormValues } from './modelFormValues.ts'

interface Props {
  readonly draft: ModelFormValues
  readonly onListed: (models: readonly AvailableModel[]) => void
}

/** Requests the provider's model list, with the address and key in the form. */
export function ListModelsButton({ draft, onListed }: Props) {
  const key = draft.key.trim()
  const list = useMutation({
    mutationFn: () =>
      getAvailableModels({
        kind: draft.kind,
        ...(draft.kind === 'claude' ? {} : { name: draft.name.trim(), address: draft.address.trim() }),
        ...(key === '' ? {} : { key }),
      }),
    onSuccess: ({ models }) => onListed(models),
  })
  return (
    <>
      <div className="inline">
        <button type="button" className="btn" disabled={list.isPending} onClick={() => list.mutate()}>
          {list.isPending ? 'Listing models…' : 'List models'}
        </button>
      </div>
      <ErrorMessage error={list.error} />
    </>
  )
}
