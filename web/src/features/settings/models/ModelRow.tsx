import { testModel } from './api.ts'
import type { ModelView } from '../../../contract/rest.gen.ts'
import { formatMilliseconds } from '../../../lib/format.ts'
import { IntegrationRow } from '../IntegrationRow.tsx'

interface Props {
  readonly model: ModelView
  readonly onEdit: () => void
  readonly onRemove: () => void
  readonly onTried: () => void
}

const price = ({ inputPerMillion, outputPerMillion }: ModelView) => {
  if (inputPerMillion === null) {
    return 'price unknown'
  }
  return inputPerMillion === 0 && outputPerMillion === 0
    ? 'costs nothing'
    : `$${inputPerMillion} in, $${outputPerMillion} out for a million tokens`
}

const limits = ({ thinking, dailyTokens, contextTokens, reportedContextTokens }: ModelView) => [
  ...(thinking === 'off' ? ['thinking off'] : []),
  ...(dailyTokens ? [`at most ${dailyTokens.toLocaleString('en')} tokens a day`] : []),
  ...(reportedContextTokens && contextTokens && reportedContextTokens < contextTokens
    ? [`the server limits the context to ${reportedContextTokens.toLocaleString('en')} tokens`]
    : []),
]

async function runTest(name: string) {
  const result = await testModel(name)
  return {
    text: [`It answered in ${formatMilliseconds(result.milliseconds)}.`, ...result.warnings].join(' '),
    hasWarnings: result.warnings.length > 0,
  }
}

export const ModelRow = ({ model, onEdit, onRemove, onTried }: Props) => (
  <IntegrationRow
    name={model.name}
    icon={
      model.trouble
        ? { shape: 'triangle', tone: 'warn', label: 'cannot be asked' }
        : { shape: 'disc', tone: 'good', label: 'ready' }
    }
    tag={model.model}
    description={[
      price(model),
      ...limits(model),
      model.configured ? 'from the configuration' : 'added here',
      ...(model.callsTools ? [] : ['only talks']),
      ...(model.hideNames ? ['is told no names'] : []),
    ].join(' · ')}
    lastError={model.trouble}
    busyLabel="Asking…"
    onTest={() => runTest(model.name)}
    onEdit={model.configured ? undefined : onEdit}
    onRemove={model.configured ? undefined : onRemove}
    onTested={onTried}
  />
)
