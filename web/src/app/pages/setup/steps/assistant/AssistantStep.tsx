import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../../../components/forms/Field.tsx'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import type { ModelsView } from '../../../../../contract/rest.gen.ts'
import { useDraft } from '../../../../../features/auth/useDraft.ts'
import { modelsQuery, updateSpendingCaps } from '../../../../../features/models/api.ts'
import { ModelForm } from '../../../../../features/models/ModelForm.tsx'
import { setQueryData } from '../../../../../lib/api/queryClient.ts'
import { OptionButton } from '../../OptionButton.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Optionally adds a language model. */
export default function AssistantStep({ onDone, onBack }: StepProps) {
  const query = useQuery(modelsQuery)
  const [isAdding, setIsAdding] = useDraft('setup assistant', false)
  const onAdded = () => {
    setIsAdding(false)
    void query.refetch()
    onDone()
  }
  return (
    <QueryBoundary subject="models" query={query} lines={5}>
      {(view) =>
        !isAdding ? (
          <ProviderOptions view={view} onSelect={() => setIsAdding(true)} onDone={onDone} onBack={onBack} />
        ) : (
          <AddModelForm view={view} onDone={onAdded} onBack={() => setIsAdding(false)} />
        )
      }
    </QueryBoundary>
  )
}

interface ProviderOptionsProps extends StepProps {
  readonly view: ModelsView
  readonly onSelect: () => void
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
    <OptionButton
      title="Add a language model"
      description="Claude, OpenAI, Gemini or another service with an API key, or your own server, such as Ollama."
      onClick={onSelect}
    />
    <StepButtons onBack={onBack} />
  </div>
)

interface AddModelFormProps {
  readonly view: ModelsView
  readonly onDone: () => void
  readonly onBack: () => void
}

function AddModelForm({ view, onDone, onBack }: AddModelFormProps) {
  const { caps } = view
  const [enteredCap, setEnteredCap] = useState<string | null>(null)
  const dailyCap = enteredCap ?? String(caps.dailyUsd)
  const saveDailyCap = async () => {
    if (!caps.dailyFixed && Number(dailyCap) !== caps.dailyUsd) {
      setQueryData(modelsQuery, await updateSpendingCaps({ dailyUsd: Number(dailyCap) }, caps.version))
    }
  }
  return (
    <ModelForm view={view} prepare={saveDailyCap} onDone={onDone} onBack={onBack}>
      <Field
        label="Daily cap (USD)"
        type="number"
        min={0}
        max={10_000}
        step="any"
        value={dailyCap}
        onChange={(event) => setEnteredCap(event.target.value)}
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
