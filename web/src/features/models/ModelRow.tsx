import { IntegrationRow } from '../../components/IntegrationRow.tsx'
import type { ModelView } from '../../contract/rest.gen.ts'
import { formatMilliseconds } from '../../lib/format.ts'
import { FileConsentCheckbox } from '../safety/FileConsentCheckbox.tsx'
import { setModelFileConsent, testModel } from './api.ts'

interface Props {
  readonly model: ModelView
  readonly onEdit: () => void
  readonly onRemove: () => void
  /** Called after a test or a change, so that the list is read again. */
  readonly onChanged: () => void
}

const formatPrice = ({ inputPerMillion, outputPerMillion }: ModelView) => {
  if (inputPerMillion === null) {
    return 'Price unknown'
  }
  return inputPerMillion === 0 && outputPerMillion === 0
    ? 'Free'
    : `$${inputPerMillion} input, $${outputPerMillion} output per million tokens`
}

const formatLimits = ({ thinking, dailyTokens, contextTokens, reportedContextTokens }: ModelView) => [
  ...(thinking === 'off' ? ['Thinking off'] : []),
  ...(dailyTokens ? [`Limited to ${dailyTokens.toLocaleString('en')} tokens per day`] : []),
  ...(reportedContextTokens && contextTokens && reportedContextTokens < contextTokens
    ? [`The server limits the context to ${reportedContextTokens.toLocaleString('en')} tokens`]
    : []),
]

async function runTest(name: string) {
  const result = await testModel(name)
  return {
    text: [`Responded in ${formatMilliseconds(result.milliseconds)}.`, ...result.warnings].join(' '),
    hasWarnings: result.warnings.length > 0,
  }
}

export const ModelRow = ({ model, onEdit, onRemove, onChanged }: Props) => (
  <IntegrationRow
    name={model.name}
    icon={
      model.error
        ? { shape: 'triangle', tone: 'warn', label: 'Unavailable' }
        : { shape: 'disc', tone: 'good', label: 'Ready' }
    }
    tag={model.model}
    description={[
      formatPrice(model),
      ...formatLimits(model),
      model.configured ? 'Defined in the configuration' : 'Added in the dashboard',
      ...(model.callsTools ? [] : ['No tool calling']),
      ...(model.hideNames ? ['Names hidden'] : []),
      ...(model.hosted ? [model.allowBackground ? 'Background work allowed' : 'No background work'] : []),
    ].join(' · ')}
    lastError={model.error}
    busyLabel="Testing…"
    onTest={() => runTest(model.name)}
    onEdit={model.configured ? undefined : onEdit}
    onRemove={model.configured ? undefined : onRemove}
    onTested={onChanged}
  >
    {model.hosted && (
      <FileConsentCheckbox
        subject={model.name}
        checked={model.readsFiles}
        save={(always) => setModelFileConsent(model.name, always)}
        onSaved={onChanged}
      />
    )}
  </IntegrationRow>
)
