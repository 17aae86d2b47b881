import { type ComponentProps, useState } from 'react'
import { replayThreshold } from '../../incidents/api.ts'
import type { AlertThreshold, MeasureSettings, ThresholdReplayResult } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatCount, formatTimestamp } from '../../../lib/format.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { Select } from '../../../components/Select.tsx'
import { getClearThreshold, parseThreshold } from './thresholds.ts'

interface Props {
  readonly measure: MeasureSettings
  readonly busy: boolean
  readonly refusal: ComponentProps<typeof ErrorMessage>['error']
  readonly onClose: () => void
  /** For `CLUSTER TARGET`, or for all where that is null. */
  readonly onSave: (target: string | null, limit: AlertThreshold) => unknown
}

const text = (value: number | null) => (value === null ? '' : String(value))

/** Other limits for a measure, tried on the last month before they are kept. */
export function ThresholdDialog({ measure, busy, refusal, onClose, onSave }: Props) {
  const { name, unit, now, hasPast } = measure
  const all = useClusterStore((clusters) => clusters.clusters)
  const [cluster, setCluster] = useState(Object.keys(all)[0] ?? '')
  const [target, setTarget] = useState('')
  const [warning, setWarning] = useState(text(now.warning))
  const [critical, setCritical] = useState(text(now.critical))
  const [minutes, setMinutes] = useState(text(now.forMinutes))
  const read = [warning, critical, minutes].map(parseThreshold)
  const limit: AlertThreshold = {
    warning: read[0] ?? null,
    critical: read[1] ?? null,
    warningEnds: getClearThreshold(read[0] ?? null, now.warning, now.warningEnds),
    criticalEnds: getClearThreshold(read[1] ?? null, now.critical, now.criticalEnds),
    forMinutes: read[2] ?? null,
  }
  const wrong = (i: number) => (read[i] === null ? 'This is no number.' : null)
  const of = target.trim()
  return (
    <TitledDialog title={`${name.replaceAll('-', ' ')}: from when on?`} onClose={onClose}>
      <Form
        submitLabel="Save"
        busyLabel="Saving…"
        busy={busy}
        canSubmit={!read.includes(null)}
        error={refusal}
        onSubmit={() => onSave(of === '' ? null : `${cluster} ${of}`, limit)}
        onCancel={onClose}
      >
        <div className="entry-pair">
          <Field
            label={`Warning (${unit})`}
            value={warning}
            inputMode="decimal"
            error={wrong(0)}
            onChange={(event) => setWarning(event.target.value)}
          />
          <Field
            label={`Critical (${unit})`}
            value={critical}
            inputMode="decimal"
            error={wrong(1)}
            onChange={(event) => setCritical(event.target.value)}
          />
        </div>
        <Field
          label="When it lasts (minutes)"
          value={minutes}
          inputMode="decimal"
          error={wrong(2)}
          hint="Two looks when empty."
          onChange={(event) => setMinutes(event.target.value)}
        />
        <div className="entry-pair">
          <Select
            label="In"
            value={cluster}
            options={Object.values(all).map(({ key, header }) => [key, header.name] as const)}
            onChange={setCluster}
          />
          <Field
            label="Only for (optional)"
            value={target}
            placeholder={`${name.split('-')[0]}/…`}
            hint="All of them when empty."
            maxLength={256}
            autoCapitalize="none"
            spellCheck={false}
            onChange={(event) => setTarget(event.target.value)}
          />
        </div>
        {hasPast && of !== '' && <Past cluster={cluster} target={of} measure={name} limit={limit} />}
      </Form>
    </TitledDialog>
  )
}

interface PastProps {
  readonly cluster: string
  readonly target: string
  readonly measure: string
  readonly limit: AlertThreshold
}

const SHOWN = 5

/** How often it would have told in the last month. */
function Past({ cluster, target, measure, limit }: PastProps) {
  const { busy, refusal, run } = useOrder()
  const [found, setFound] = useState<ThresholdReplayResult | null>(null)
  const look = () =>
    run(async () => {
      setFound(await replayThreshold(cluster, target, measure, limit))
    })
  return (
    <div className="monitoring-past">
      <button type="button" className="btn" disabled={busy} onClick={() => void look()}>
        {busy ? 'Looking…' : 'How often last month?'}
      </button>
      <ErrorMessage error={refusal} />
      {found && (
        <div role="status">
          <p>
            {found.knownFrom === null
              ? 'Nothing is known of its past.'
              : `It would have told ${formatCount(found.alerts.length, 'time')} since ${formatTimestamp(found.knownFrom)}.`}
          </p>
          <ul className="dim">
            {found.alerts.slice(-SHOWN).map(({ from, severity, worst }) => (
              <li key={from}>
                {formatTimestamp(from)}: {severity}, at worst {Math.round(worst * 10) / 10}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  )
}
