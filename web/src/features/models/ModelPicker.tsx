import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { AvailableModel } from '../../contract/rest.gen.ts'
import { getAvailableModels } from './api.ts'
import { type ModelFieldsProps, toConnection, withModel } from './modelFormValues.ts'

/** No model ID contains a space. */
const OTHER = 'other model'

function formatModel({ id, inputPerMillion, outputPerMillion, retiresAt }: AvailableModel) {
  const notes = [
    ...(inputPerMillion === null || outputPerMillion === null
      ? []
      : [`$${inputPerMillion} in, $${outputPerMillion} out`]),
    ...(retiresAt === null ? [] : [`retires ${retiresAt.slice(0, 10)}`]),
  ]
  return notes.length === 0 ? id : `${id} (${notes.join('; ')})`
}

/** Offers the provider's current models, or its whole list once that is requested. */
export function ModelPicker({ draft, update }: ModelFieldsProps) {
  // A typed ID can pass through a listed one, such as an alias on the way to its dated version.
  const [isTyping, setIsTyping] = useState(false)
  const list = useMutation({
    mutationFn: () => getAvailableModels(toConnection(draft)),
    onSuccess: () => setIsTyping(false),
  })
  const offered = list.data?.models ?? draft.provider.models
  const selected = isTyping ? undefined : offered.find(({ id }) => id === draft.model)
  const isEmpty = offered.length > 0 && draft.model === '' && !isTyping
  const hasPrice = selected?.inputPerMillion || draft.inputPerMillion !== ''
  return (
    <>
      {offered.length > 0 && (
        <Select
          label="Model"
          placeholder="Select a model"
          hint={selected?.inputPerMillion ? 'Prices are per million tokens, about 700,000 words.' : undefined}
          value={isEmpty ? '' : (selected?.id ?? OTHER)}
          options={[...offered.map((model) => [model.id, formatModel(model)] as const), [OTHER, 'Other…']]}
          onChange={(id) => {
            setIsTyping(id === OTHER)
            update(withModel(id === OTHER ? '' : id))
          }}
          required
        />
      )}
      {!selected && !isEmpty && (
        <Field
          label="Model ID"
          value={draft.model}
          onChange={(event) => {
            setIsTyping(true)
            update(withModel(event.target.value))
          }}
          className="mono"
          hint={list.data?.models.length === 0 ? 'The server lists no models.' : undefined}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
      )}
      {draft.provider.keyPage !== null && draft.model !== '' && !hasPrice && (
        <p className="entry-hint">Without a known price, a daily token cap limits this model.</p>
      )}
      <div className="inline">
        <button type="button" className="btn" disabled={list.isPending} onClick={() => list.mutate()}>
          {list.isPending ? 'Listing models…' : 'List models'}
        </button>
      </div>
      <ErrorMessage error={list.error} />
    </>
  )
}
