import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import type { ModelFormValues } from './modelFormValues.ts'

interface Props {
  readonly draft: ModelFormValues
  readonly update: (change: Partial<ModelFormValues>) => void
}

/** Thinking, the output limit and, for a paid model, the daily token cap. */
export const ModelLimitFields = ({ draft, update }: Props) => (
  <>
    {(draft.kind === 'claude' || !draft.free) && (
      <Field
        label="Daily token cap"
        type="number"
        min={1_000}
        max={1_000_000_000}
        value={draft.dailyTokens}
        onChange={(event) => update({ dailyTokens: event.target.value })}
        hint="Optional. With a token cap, the model needs no price."
      />
    )}
    <Field
      label="Output limit (tokens)"
      type="number"
      min={64}
      max={128_000}
      value={draft.outputLimit}
      onChange={(event) => update({ outputLimit: event.target.value })}
      hint="Optional. Includes thinking."
    />
    <Checkbox
      label="Allow thinking in the chat"
      hint="Answers are slower but often better."
      checked={draft.thinks}
      onChange={(thinks) => update({ thinks })}
    />
  </>
)
