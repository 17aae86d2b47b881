import { useState } from 'react'
import { getModels, updateSpendingCaps } from '../../../settings/models/api.ts'
import type { ModelKind, ModelsView } from '../../../../contract/rest.gen.ts'
import { useAnswer } from '../../../../hooks/useAnswer.ts'
import { ModelForm } from '../../../settings/models/ModelForm.tsx'
import { useDraft } from '../../../auth/useDraft.ts'
import { Field } from '../../../../components/Field.tsx'
import { QueryBoundary } from '../../../../components/QueryBoundary.tsx'
import type { StepProps } from '../../step.ts'
import { OptionButton } from '../../OptionButton.tsx'

/** A language model, for who wants one; everything else works without. */
export default function AssistantStep({ onDone, onBack }: StepProps) {
  const asked = useAnswer('models', getModels)
  const [kind, setKind] = useDraft<ModelKind | null>('setup assistant', null)
  const done = () => {
    setKind(null)
    asked.reload()
    onDone()
  }
  return (
    <QueryBoundary subject="the models" query={asked} lines={5}>
      {(view) =>
        kind === null ? (
          <Ways view={view} onChoose={setKind} onDone={onDone} onBack={onBack} />
        ) : (
          <Chosen view={view} kind={kind} onDone={done} onBack={() => setKind(null)} />
        )
      }
    </QueryBoundary>
  )
}

interface WaysProps extends StepProps {
  readonly view: ModelsView
  readonly onChoose: (kind: ModelKind) => void
}

const Ways = ({ view, onChoose, onDone, onBack }: WaysProps) => (
  <div className="ways">
    <p>
      You can ask Jarvis about everything here, and tell it what to do: plain questions and requests are
      understood without any key or model. A language model is for what needs more, such as finding out why
      something is slow.
    </p>
    <OptionButton
      title={
        view.models.length > 0 ? `Keep ${view.models.map(({ name }) => name).join(', ')}` : 'Go on without'
      }
      words="Models can be added in the settings at any time."
      onChoose={onDone}
    />
    {view.models.every(({ kind }) => kind !== 'claude') && (
      <OptionButton
        title="Use Claude"
        words="With an API key of Anthropic. Costs cents a day; you set the most that it may be."
        onChoose={() => onChoose('claude')}
      />
    )}
    <OptionButton
      title="Use a model of your own"
      words="Ollama, llama.cpp, vLLM or any other with an OpenAI-compatible address."
      onChoose={() => onChoose('openAi')}
    />
    <div className="form-buttons">
      {onBack && (
        <button type="button" className="btn btn-bare" onClick={onBack}>
          Back
        </button>
      )}
    </div>
  </div>
)

interface ChosenProps {
  readonly view: ModelsView
  readonly kind: ModelKind
  readonly onDone: () => void
  readonly onBack: () => void
}

function Chosen({ view: { known, caps }, kind, onDone, onBack }: ChosenProps) {
  const [daily, setDaily] = useState(String(caps.dailyUsd))
  const cap = async () => {
    if (!caps.dailyFixed && Number(daily) !== caps.dailyUsd) {
      await updateSpendingCaps({ dailyUsd: Number(daily) })
    }
  }
  return (
    <ModelForm kind={kind} known={known} prepare={cap} onDone={onDone} onBack={onBack}>
      <Field
        label="The most that models may cost a day, in USD"
        type="number"
        min={0}
        max={10_000}
        step="any"
        value={daily}
        onChange={(event) => setDaily(event.target.value)}
        disabled={caps.dailyFixed}
        hint={
          caps.dailyFixed
            ? 'Set in the configuration, and changed there.'
            : 'When it is reached, what costs nothing answers until the next day.'
        }
        required
      />
    </ModelForm>
  )
}
