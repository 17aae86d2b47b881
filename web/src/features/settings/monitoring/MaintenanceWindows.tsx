import { useState } from 'react'
import { createMaintenanceWindow, endMaintenanceWindow, getMaintenanceWindows } from '../../incidents/api.ts'
import type { MaintenanceWindow } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { Select } from '../../../components/Select.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

/** What is worked on or off on purpose: it is neither alarmed about nor cured. */
export function MaintenanceWindows() {
  const asked = useAnswer('maintenance windows', getMaintenanceWindows)
  const now = useClockStore((state) => state.now)
  const may = useHasRole('operator')
  const [adding, setAdding] = useState(false)
  // An ended window gets the server's time as its end, which may be ahead of the browser's clock.
  const [endedIds, setEndedIds] = useState<readonly string[]>([])
  const onEnded = (id: string) => {
    setEndedIds((ids) => [...ids, id])
    asked.reload()
  }
  const done = () => {
    setAdding(false)
    asked.reload()
  }
  return (
    <>
      <p className="dim">
        What is worked on, or is off on purpose, is neither alarmed about nor cured as long as its window
        lasts.
      </p>
      <QueryBoundary subject="maintenance windows" query={asked} lines={2}>
        {(all) => (
          <ul className="rows">
            {all
              .filter(
                ({ id, until }) => !endedIds.includes(id) && (until === null || Date.parse(until) > now),
              )
              .map((each) => (
                <One key={each.id} window={each} may={may} onDone={() => onEnded(each.id)} />
              ))}
          </ul>
        )}
      </QueryBoundary>
      {may && (
        <button type="button" className="btn monitoring-add" onClick={() => setAdding(true)}>
          Add a window
        </button>
      )}
      {adding && <Add onClose={() => setAdding(false)} onDone={done} />}
    </>
  )
}

interface OneProps {
  readonly window: MaintenanceWindow
  readonly may: boolean
  readonly onDone: () => void
}

function One({ window: { id, cluster, target, from, until, reason, by }, may, onDone }: OneProps) {
  const { busy, refusal, run } = useOrder()
  const end = () =>
    run(async () => {
      await endMaintenanceWindow(id)
      onDone()
    })
  return (
    <li>
      <span className="row-main">
        <b>
          {cluster}: {target === 'cluster' ? 'all of it' : target}
        </b>
        <span className="row-about">
          {formatTimestamp(from)} to {until === null ? 'its end by hand' : formatTimestamp(until)} ·{' '}
          {reason ?? 'no reason given'} · {by}
        </span>
      </span>
      {may && (
        <button
          type="button"
          className="btn"
          disabled={busy}
          aria-label={`End the window of ${target} in ${cluster}`}
          onClick={() => void end()}
        >
          End it
        </button>
      )}
      <ErrorMessage error={refusal} />
    </li>
  )
}

const lengths = [
  ['60', 'an hour'],
  ['240', 'four hours'],
  ['1440', 'a day'],
  ['', 'until I end it'],
] as const

function Add({ onClose, onDone }: { readonly onClose: () => void; readonly onDone: () => void }) {
  const all = useClusterStore((clusters) => clusters.clusters)
  const { busy, refusal, run } = useOrder()
  const [cluster, setCluster] = useState(Object.keys(all)[0] ?? '')
  const [target, setTarget] = useState('')
  const [minutes, setMinutes] = useState('60')
  const [reason, setReason] = useState('')
  const send = () =>
    run(async () => {
      const until = minutes === '' ? null : new Date(Date.now() + Number(minutes) * 60_000).toISOString()
      await createMaintenanceWindow({ cluster, target: target.trim() || null, until, reason: reason.trim() || null })
      onDone()
    })
  return (
    <TitledDialog title="A maintenance window, from now on" onClose={onClose}>
      <Form submitLabel="Add" busyLabel="Adding…" busy={busy} error={refusal} onSubmit={send} onCancel={onClose}>
        <Select
          label="In"
          value={cluster}
          options={Object.values(all).map(({ key, header }) => [key, header.name] as const)}
          onChange={setCluster}
        />
        <Field
          label="What (optional)"
          value={target}
          placeholder="node/pve2"
          hint="node/NAME, guest/NUMBER or storage/ID; all of the cluster when empty."
          maxLength={300}
          autoCapitalize="none"
          spellCheck={false}
          onChange={(event) => setTarget(event.target.value)}
        />
        <Select label="For" value={minutes} options={lengths} onChange={setMinutes} />
        <Field
          label="Why (optional)"
          value={reason}
          maxLength={300}
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
