import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../../components/forms/Field.tsx'
import { Form } from '../../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import type { AlertThreshold, MeasureSettings } from '../../../../contract/rest.gen.ts'
import { replayThreshold } from '../../../../features/problems/api.ts'
import {
  saveThreshold,
  THRESHOLD_EDITING,
  type ThresholdPage,
} from '../../../../features/problems/thresholdEditing.ts'
import {
  formatMeasureName,
  getClearThreshold,
  parseThreshold,
} from '../../../../features/problems/thresholds.ts'
import { useSettingsForm } from '../../../../hooks/useSettingsForm.ts'
import { formatCount, formatTimestamp } from '../../../../lib/format.ts'
import { getDefaultScope, type Scope, ScopeFields } from './ScopeFields.tsx'

interface Props {
  readonly page: ThresholdPage
  readonly measure: MeasureSettings
  readonly onClose: () => void
}

const MAX_LISTED_ALERTS = 5

const toInputs = ({ warning, critical, forMinutes }: AlertThreshold) => ({
  warning: String(warning ?? ''),
  critical: String(critical ?? ''),
  forMinutes: String(forMinutes ?? ''),
})

function toThreshold(inputs: ReturnType<typeof toInputs>, current: AlertThreshold): AlertThreshold {
  const warning = parseThreshold(inputs.warning) ?? null
  const critical = parseThreshold(inputs.critical) ?? null
  return {
    warning,
    critical,
    warningEnds: getClearThreshold(warning, current.warning, current.warningEnds),
    criticalEnds: getClearThreshold(critical, current.critical, current.criticalEnds),
    forMinutes: parseThreshold(inputs.forMinutes) ?? null,
  }
}

export function ThresholdDialog({ page, measure, onClose }: Props) {
  const { name, unit, hasPast: hasHistory } = measure
  const [scope, setScope] = useState(getDefaultScope)
  const getCurrent = ({ measures }: ThresholdPage) =>
    (measures.find((other) => other.name === name) ?? measure).now
  const form = useSettingsForm({
    ...THRESHOLD_EDITING,
    stored: useState(page)[0],
    toValues: (stored) => toInputs(getCurrent(stored)),
    save: (values, loaded) =>
      saveThreshold(loaded, {
        measure: name,
        target: scope.target ? `${scope.cluster} ${scope.target}` : null,
        threshold: toThreshold(values, getCurrent(loaded)),
      }),
    onSaved: onClose,
    // An override only starts from the general thresholds, and does not follow them.
    keep: (values) => (scope.target ? values : {}),
  })
  const inputs = form.values
  const threshold = toThreshold(inputs, getCurrent(form.loaded))
  const numberField = (key: keyof typeof inputs, label: string, hint?: string) => (
    <Field
      label={label}
      hint={hint}
      value={inputs[key]}
      inputMode="decimal"
      error={parseThreshold(inputs[key]) === null ? 'Enter a number.' : null}
      onChange={(event) => form.update({ [key]: event.target.value })}
    />
  )
  return (
    <TitledDialog title={`${formatMeasureName(name)} thresholds`} onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={form.isSaving}
        canSubmit={Object.values(inputs).every((text) => parseThreshold(text) !== null)}
        error={form.error}
        onSubmit={() => form.submit()}
        onCancel={onClose}
      >
        <div className="field-row">
          {numberField('warning', `Warning (${unit})`)}
          {numberField('critical', `Critical (${unit})`)}
        </div>
        {numberField('forMinutes', 'Minimum duration (minutes)', 'If empty: two consecutive checks.')}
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
