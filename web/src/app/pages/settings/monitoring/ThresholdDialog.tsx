import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../../components/forms/Field.tsx'
import { Form } from '../../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import type { AlertThreshold, MeasureSettings } from '../../../../contract/rest.gen.ts'
import { replayThreshold } from '../../../../features/problems/api.ts'
import {
  formatMeasureName,
  getClearThreshold,
  parseThreshold,
  type ThresholdChange,
} from '../../../../features/problems/thresholds.ts'
import { formatCount, formatTimestamp } from '../../../../lib/format.ts'
import { getDefaultScope, type Scope, ScopeFields } from './ScopeFields.tsx'

interface Props {
  readonly measure: MeasureSettings
  readonly busy: boolean
  readonly error: unknown
  readonly onSave: (change: ThresholdChange) => void
  readonly onClose: () => void
}

const MAX_LISTED_ALERTS = 5

export function ThresholdDialog({ measure, busy, error, onSave, onClose }: Props) {
  const { name, unit, now: current, hasPast: hasHistory } = measure
  const [scope, setScope] = useState(getDefaultScope)
  const [inputs, setInputs] = useState({
    warning: String(current.warning ?? ''),
    critical: String(current.critical ?? ''),
    minutes: String(current.forMinutes ?? ''),
  })
  const warning = parseThreshold(inputs.warning) ?? null
  const critical = parseThreshold(inputs.critical) ?? null
  const threshold: AlertThreshold = {
    warning,
    critical,
    warningEnds: getClearThreshold(warning, current.warning, current.warningEnds),
    criticalEnds: getClearThreshold(critical, current.critical, current.criticalEnds),
    forMinutes: parseThreshold(inputs.minutes) ?? null,
  }
  const numberField = (key: keyof typeof inputs, label: string, hint?: string) => (
    <Field
      label={label}
      hint={hint}
      value={inputs[key]}
      inputMode="decimal"
      error={parseThreshold(inputs[key]) === null ? 'Enter a number.' : null}
      onChange={(event) => setInputs({ ...inputs, [key]: event.target.value })}
    />
  )
  return (
    <TitledDialog title={`${formatMeasureName(name)} thresholds`} onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={busy}
        canSubmit={Object.values(inputs).every((text) => parseThreshold(text) !== null)}
        error={error}
        onSubmit={() =>
          onSave({
            measure: name,
            target: scope.target ? `${scope.cluster} ${scope.target}` : null,
            threshold,
          })
        }
        onCancel={onClose}
      >
        <div className="field-row">
          {numberField('warning', `Warning (${unit})`)}
          {numberField('critical', `Critical (${unit})`)}
        </div>
        {numberField('minutes', 'Minimum duration (minutes)', 'If empty: two consecutive checks.')}
        <ScopeFields
          scope={scope}
          emptyLabel="All targets in all clusters"
          prefix={/^(?:node|guest|storage)/.exec(name)?.[0] ?? ''}
          onChange={setScope}
        />
        {hasHistory && scope.target !== '' && (
          <Replay
            key={JSON.stringify([scope, threshold])}
            scope={scope}
            measure={name}
            threshold={threshold}
          />
        )}
      </Form>
    </TitledDialog>
  )
}

interface ReplayProps {
  readonly scope: Scope
  readonly measure: string
  readonly threshold: AlertThreshold
}

/** Shows the alerts that the thresholds would have raised. */
function Replay({ scope, measure, threshold }: ReplayProps) {
  const replay = useMutation({
    mutationFn: () => replayThreshold(scope.cluster, scope.target, measure, threshold),
  })
  const result = replay.data
  return (
    <div className="stack">
      <div className="inline">
        <button type="button" className="btn" disabled={replay.isPending} onClick={() => replay.mutate()}>
          {replay.isPending ? 'Testing…' : 'Test on the last 30 days'}
        </button>
      </div>
      <ErrorMessage error={replay.error} />
      {result && (
        <div role="status">
          <p>
            {result.knownFrom === null
              ? 'This target has no history.'
              : `These thresholds would have raised ${formatCount(result.alerts.length, 'alert')} since ${formatTimestamp(result.knownFrom)}.`}
          </p>
          <ul className="dim">
            {result.alerts.slice(-MAX_LISTED_ALERTS).map(({ from, severity, worst }) => (
              <li key={from}>
                {formatTimestamp(from)}: {severity}, worst value {Math.round(worst * 10) / 10}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  )
}
