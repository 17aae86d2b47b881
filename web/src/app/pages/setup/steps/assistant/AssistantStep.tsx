import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../../../components/forms/Field.tsx'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import type { ModelKind, ModelsView } from '../../../../../contract/rest.gen.ts'
import { useDraft } from '../../../../../features/auth/useDraft.ts'
import { getModels, updateSpendingCaps } from '../../../../../features/models/api.ts'
import { ModelForm } from '../../../../../features/models/ModelForm.tsx'
import { OptionButton } from '../../OptionButton.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Optionally adds a language model. */
export default function AssistantStep({ onDone, onBack }: StepProps) {
  const query = useQuery({ queryKey: ['models'], queryFn: getModels })
  const [kind, setKind] = useDraft<ModelKind | null>('setup assistant', null)
  const onAdded = () => {
    setKind(null)
    void query.refetch()
    onDone()
  }
  return (
    <QueryBoundary subject="models" query={query} lines={5}>
      {(view) =>
        kind === null ? (
          <ProviderOptions view={view} onSelect={setKind} onDone={onDone} onBack={onBack} />
        ) : (
          <AddModelForm view={view} kind={kind} onDone={onAdded} onBack={() => setKind(null)} />
        )
      }
    </QueryBoundary>
  )
}

interface ProviderOptionsProps extends StepProps {
  readonly view: ModelsView
  readonly onSelect: (kind: ModelKind) => void
}

const ProviderOptions = ({ view: { models }, onSelect, onDone, onBack }: ProviderOptionsProps) => (
  <div className="stack">
    <p>
      The assistant handles common questions and requests without a language model. Add a model for open-ended
      tasks, such as finding out why a guest is slow.
    </p>
    <OptionButton
      title={
        models.length > 0 ? `Keep ${models.map(({ name }) => name).join(', ')}` : 'Continue without a model'
      }
      description="You can add models later under Settings → Models."
      onClick={onDone}
    />
    {models.every(({ kind }) => kind !== 'claude') && (
      <OptionButton
        title="Use Claude"
        description="Requires an Anthropic API key. Typically a few cents a day; you set the limit."
        onClick={() => onSelect('claude')}
      />
    )}
    <OptionButton
      title="Use an OpenAI-compatible model"
      description="Ollama, llama.cpp, vLLM or any other server with an OpenAI-compatible API."
      onClick={() => onSelect('openAi')}
    />
    <StepButtons onBack={onBack} />
  </div>
)

interface AddModelFormProps {
  readonly view: ModelsView
  readonly kind: ModelKind
  readonly onDone: () => void
  readonly onBack: () => void
}

function AddModelForm({ view: { known, caps }, kind, onDone, onBack }: AddModelFormProps) {
  const [dailyCap, setDailyCap] = useState(String(caps.dailyUsd))
  const saveDailyCap = async () => {
    if (!caps.dailyFixed && Number(dailyCap) !== caps.dailyUsd) {
      await updateSpendingCaps({ dailyUsd: Number(dailyCap) })
    }
  }
  return (
    <ModelForm kind={kind} known={known} prepare={saveDailyCap} onDone={onDone} onBack={onBack}>
      <Field
        label="Daily cap (USD)"
        type="number"
        min={0}
        max={10_000}
        step="any"
        value={dailyCap}
        onChange={(event) => setDailyCap(event.target.value)}
        disabled={caps.dailyFixed}
        hint={
          caps.dailyFixed
            ? 'Set in the server configuration.'
            : 'After the cap is reached, only free models answer until the next day.'
        }
        required
      />
    </ModelForm>
  )
}
