import { type ComponentProps, useState } from 'react'
import { replay } from '../../../../api/monitoring.ts'
import type { AlertThreshold, MeasureSettings, ThresholdReplayResult } from '../../../../contract/rest.gen.ts'
import { useOrder } from '../../../../hub/useOrder.ts'
import { count, moment } from '../../../../lib/format.ts'
import { useClusters } from '../../../../stores/clusters.ts'
import { Ask } from '../../../../ui/Ask.tsx'
import { Field } from '../../../../ui/Field.tsx'
import { Form } from '../../../../ui/Form.tsx'
import { Refused } from '../../../../ui/Refused.tsx'
import { Select } from '../../../../ui/Select.tsx'
import { endOf, numberOf } from './limits.ts'

interface Props {
  readonly measure: MeasureSettings
  readonly busy: boolean
  readonly refusal: ComponentProps<typeof Refused>['refusal']
  readonly onClose: () => void
  /** For `CLUSTER TARGET`, or for all where that is null. */
  readonly onSave: (target: string | null, limit: AlertThreshold) => unknown
}

const text = (value: number | null) => (value === null ? '' : String(value))

/** Other limits for a measure, tried on the last month before they are kept. */
export function Change({ measure, busy, refusal, onClose, onSave }: Props) {
  const { name, unit, now, hasPast } = measure
  const all = useClusters((clusters) => clusters.all)
  const [cluster, setCluster] = useState(Object.keys(all)[0] ?? '')
  const [target, setTarget] = useState('')
  const [warning, setWarning] = useState(text(now.warning))
  const [critical, setCritical] = useState(text(now.critical))
  const [minutes, setMinutes] = useState(text(now.forMinutes))
  const read = [warning, critical, minutes].map(numberOf)
  const limit: AlertThreshold = {
    warning: read[0] ?? null,
    critical: read[1] ?? null,
    warningEnds: endOf(read[0] ?? null, now.warning, now.warningEnds),
    criticalEnds: endOf(read[1] ?? null, now.critical, now.criticalEnds),
    forMinutes: read[2] ?? null,
  }
  const wrong = (i: number) => (read[i] === null ? 'This is no number.' : null)
  const of = target.trim()
  return (
    <Ask title={`${name.replaceAll('-', ' ')}: from when on?`} onClose={onClose}>
      <Form
        action="Save"
        doing="Saving…"
        busy={busy}
        ready={!read.includes(null)}
        refusal={refusal}
        onSend={() => onSave(of === '' ? null : `${cluster} ${of}`, limit)}
        onCancel={onClose}
      >
        <div className="entry-pair">
          <Field
            label={`Warning (${unit})`}
            value={warning}
            inputMode="decimal"
            problem={wrong(0)}
            onChange={(event) => setWarning(event.target.value)}
          />
          <Field
            label={`Critical (${unit})`}
            value={critical}
            inputMode="decimal"
            problem={wrong(1)}
            onChange={(event) => setCritical(event.target.value)}
          />
        </div>
        <Field
          label="When it lasts (minutes)"
          value={minutes}
          inputMode="decimal"
          problem={wrong(2)}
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
    </Ask>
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
      setFound(await replay(cluster, target, measure, limit))
    })
  return (
    <div className="monitoring-past">
      <button type="button" className="btn" disabled={busy} onClick={() => void look()}>
        {busy ? 'Looking…' : 'How often last month?'}
      </button>
      <Refused refusal={refusal} />
      {found && (
        <div role="status">
          <p>
            {found.knownFrom === null
              ? 'Nothing is known of its past.'
              : `It would have told ${count(found.alerts.length, 'time')} since ${moment(found.knownFrom)}.`}
          </p>
          <ul className="dim">
            {found.alerts.slice(-SHOWN).map(({ from, severity, worst }) => (
              <li key={from}>
                {moment(from)}: {severity}, at worst {Math.round(worst * 10) / 10}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  )
}
