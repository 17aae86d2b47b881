import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { ModelFieldsProps, NameHiding, NumberField } from './modelFormValues.ts'

const PRICE = { min: 0, max: 10_000, step: 'any' }

const NUMBER_INPUTS = {
  contextTokens: { label: 'Context window (tokens)', min: 1_024, max: 2_000_000 },
  maxOutputTokens: { label: 'Output limit (tokens)', min: 64, max: 128_000, hint: 'Includes thinking.' },
  inputPerMillion: { label: 'Input price (USD per million tokens)', ...PRICE },
  outputPerMillion: { label: 'Output price (USD per million tokens)', ...PRICE },
  cacheReadPerMillion: { label: 'Cached input price (USD per million tokens)', ...PRICE },
  dailyTokens: { label: 'Daily token cap', min: 1_000, max: 1_000_000_000 },
} satisfies Record<NumberField, object>

const NAME_HIDING: readonly (readonly [NameHiding, string])[] = [
  ['outside', 'Outside the private network'],
  ['always', 'Always'],
  ['never', 'Never'],
]

export const AdvancedModelFields = ({ draft, update }: ModelFieldsProps) => (
  <>
    {(Object.keys(NUMBER_INPUTS) as NumberField[]).map((field) => (
      <Field
        key={field}
        {...NUMBER_INPUTS[field]}
        type="number"
        placeholder="Automatic"
        value={draft[field]}
        onChange={(event) => update({ [field]: event.target.value })}
      />
    ))}
    <Select
      label="Hide names and addresses"
      hint="The model receives aliases. Jarvis restores the real names in its answers."
      value={draft.hide}
      options={NAME_HIDING}
      onChange={(hide) => update({ hide: hide as NameHiding })}
    />
    <Checkbox
      label="Allow thinking in the chat"
      hint="Answers are slower but often better."
      checked={draft.thinks}
      onChange={(thinks) => update({ thinks })}
    />
    {draft.provider.kind !== 'claude' && (
      <Checkbox
        label="Supports tool calling"
        hint="Without tool calling, the model can only chat."
        checked={draft.tools}
        onChange={(tools) => update({ tools })}
      />
    )}
  </>
)
