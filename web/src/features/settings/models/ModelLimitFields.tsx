import { Field } from '../../../components/Field.tsx'
import type { ModelFormValues } from './modelFormValues.ts'

interface Props {
  readonly draft: ModelFormValues
  readonly set: (change: Partial<ModelFormValues>) => void
}

/** Thinking, the output limit and, for a paid model, the daily token cap. */
export const ModelLimitFields = ({ draft, set }: Props) => (
  <>
    {(draft.kind === 'claude' || !draft.free) && (
      <Field
        label="Daily token cap"
        type="number"
        min={1_000}
        max={1_000_000_000}
        value={draft.dailyTokens}
        onChange={(event) => set({ dailyTokens: event.target.value })}
        hint="Optional. With a token cap, the model needs no price."
      />
    )}
    <Field
      label="Output limit, in tokens"
      type="number"
      min={64}
      max={128_000}
      value={draft.outputLimit}
      onChange={(event) => set({ outputLimit: event.target.value })}
      hint="Optional. Includes thinking."
    />
    <label className="tick">
      <input
        type="checkbox"
        checked={draft.thinks}
        onChange={(event) => set({ thinks: event.target.checked })}
      />
      <span>Allow thinking in the chat. Answers are slower but often better.</span>
    </label>
  </>
)
