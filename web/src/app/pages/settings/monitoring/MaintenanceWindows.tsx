import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../../components/forms/Checkbox.tsx'
import { Field } from '../../../../components/forms/Field.tsx'
import { Form } from '../../../../components/forms/Form.tsx'
import { Select } from '../../../../components/forms/Select.tsx'
import { Panel } from '../../../../components/layout/Panel.tsx'
import { TitledDialog } from '../../../../components/overlays/TitledDialog.tsx'
import { RowButton } from '../../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import type { MaintenanceRepeat, MaintenanceWindow } from '../../../../contract/rest.gen.ts'
import { useHasRole } from '../../../../features/auth/store.ts'
import { TimingFields } from '../../../../features/automation/schedules/TimingFields.tsx'
import { DEFAULT_TIMING, toSchedule } from '../../../../features/automation/schedules/timing.ts'
import {
  createMaintenanceWindow,
  endMaintenanceWindow,
  getMaintenanceWindows,
} from '../../../../features/problems/api.ts'
import { useClockStore } from '../../../../lib/clockStore.ts'
import { formatDuration, formatTimestamp } from '../../../../lib/format.ts'
import { getTimeZone } from '../../../../lib/timeZone.ts'
import { getDefaultScope, ScopeFields } from './ScopeFields.tsx'

const DURATION_OPTIONS = [
  ['60', '1 hour'],
  ['240', '4 hours'],
  ['1440', '1 day'],
  ['', 'Until further notice'],
] as const

const formatRepeat = ({ timeZone, durationMinutes }: MaintenanceRepeat, description: string) =>
  `Repeats for ${formatDuration(durationMinutes * 60)} ${description} (${timeZone}) · `

export function MaintenanceWindows() {
  const windows = useQuery({ queryKey: ['maintenanceWindows'], queryFn: getMaintenanceWindows })
  const now = useClockStore((clock) => clock.now)
  const isOperator = useHasRole('operator')
  const [isAdding, setAdding] = useState(false)
  // An ended window gets the server's time as its end, which may be ahead of the browser's clock.
  const [endedIds, setEndedIds] = useState<readonly string[]>([])
  const end = useMutation({
    mutationFn: (id: string) => endMaintenanceWindow(id),
    onSuccess: (_, id) => {
      setEndedIds((ids) => [...ids, id])
      void windows.refetch()
    },
  })
  const isCurrent = ({ id, until }: MaintenanceWindow) =>
    !endedIds.includes(id) && (until === null || Date.parse(until) > now)
  const addButton = (
    <button type="button" className="btn btn-small" onClick={() => setAdding(true)}>
      Add window
    </button>
  )
  return (
    <Panel title="Maintenance windows" actions={isOperator && addButton}>
      <p className="dim">Alerts and automatic fixes wait until a window ends.</p>
      <QueryBoundary subject="maintenance windows" query={windows} lines={2}>
        {(items) => (
          <ul className="rows">
            {!items.some(isCurrent) && <li className="dim">No maintenance windows</li>}
            {items
              .filter(isCurrent)
              .map(({ id, cluster, target, from, until, reason, by, repeat, repeatDescription }) => (
                <li key={id}>
                  <span className="row-main">
                    <b>
                      {cluster}: {target === 'cluster' ? 'entire cluster' : target}
                    </b>
                    <span className="row-description">
                      {repeat && formatRepeat(repeat, repeatDescription ?? repeat.schedule)}
                      From {formatTimestamp(from)} until{' '}
                      {until === null ? 'further notice' : formatTimestamp(until)} ·{' '}
                      {reason ?? 'No reason given'} · {by}
                    </span>
                  </span>
                  {isOperator && (
                    <RowButton
                      label="End window"
                      subject={`for ${target} in ${cluster}`}
                      disabled={end.isPending}
                      onClick={() => end.mutate(id)}
                    />
                  )}
                </li>
              ))}
          </ul>
        )}
      </QueryBoundary>
      <ErrorMessage error={end.error} />
      {isAdding && (
        <AddWindowDialog onAdded={() => void windows.refetch()} onClose={() => setAdding(false)} />
      )}
    </Panel>
  )
}

function AddWindowDialog({
  onAdded,
  onClose,
}: {
  readonly onAdded: () => void
  readonly onClose: () => void
}) {
  const [scope, setScope] = useState(getDefaultScope)
  const [minutes, setMinutes] = useState('60')
  const [reason, setReason] = useState('')
  const [repeats, setRepeats] = useState(false)
  const [timing, setTiming] = useState(DEFAULT_TIMING)
  const getPeriod = () => {
    if (repeats) {
      const schedule = toSchedule(timing)
      return { until: null, repeat: { schedule, timeZone: getTimeZone(), durationMinutes: Number(minutes) } }
    }
    return { until: minutes === '' ? null : new Date(Date.now() + Number(minutes) * 60_000).toISOString() }
  }
  const add = useMutation({
    mutationFn: () =>
      createMaintenanceWindow({
        cluster: scope.cluster,
        target: scope.target || 'cluster',
        ...getPeriod(),
        reason: reason.trim() || null,
      }),
    onSuccess: () => {
      onAdded()
      onClose()
    },
  })
  return (
    <TitledDialog title="Add maintenance window" onClose={onClose}>
      <Form
        submitLabel={repeats ? 'Add recurring window' : 'Start maintenance'}
        busyLabel={repeats ? 'Adding…' : 'Starting…'}
        busy={add.isPending}
        error={add.error}
        onSubmit={() => add.mutate()}
        onCancel={onClose}
      >
        <ScopeFields scope={scope} emptyLabel="Entire cluster" onChange={setScope} />
        <Select
          label="Duration"
          value={minutes}
          options={DURATION_OPTIONS.filter(([value]) => !repeats || value !== '')}
          onChange={setMinutes}
        />
        <Checkbox
          label="Recurring"
          hint={repeats ? `Times are in ${getTimeZone()}.` : undefined}
          checked={repeats}
          onChange={(checked) => {
            setRepeats(checked)
            setMinutes(minutes || '60')
          }}
        />
        {repeats && (
          <TimingFields timing={timing} timeZone={getTimeZone()} recurringOnly onChange={setTiming} />
        )}
        <Field
          label="Reason (optional)"
          value={reason}
          maxLength={300}
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
