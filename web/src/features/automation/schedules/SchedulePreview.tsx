import { useQuery } from '@tanstack/react-query'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { capitalize } from '../../../lib/format.ts'
import { previewSchedule, type ScheduleKind } from './api.ts'

const SHOWN_RUNS = 3

interface Props {
  readonly text: string
  readonly timeZone: string
  readonly kind: ScheduleKind
}

function formatRun(at: string, timeZone: string): string {
  return new Date(at).toLocaleString(undefined, {
    timeZone,
    weekday: 'short',
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
}

/** Shows how the server reads a time or schedule, and its next runs. */
export function SchedulePreview({ text, timeZone, kind }: Props) {
  const settledText = useDebouncedValue(text)
  const settledZone = useDebouncedValue(timeZone)
  const isCurrent = text === settledText && timeZone === settledZone && text !== '' && timeZone !== ''
  const { data, error } = useQuery({
    queryKey: ['schedulePreview', kind, settledText, settledZone],
    queryFn: () => previewSchedule(settledText, settledZone, kind),
    enabled: isCurrent,
    gcTime: 0,
    retry: false,
  })
  const isJob = kind === 'backup-job'
  return (
    <div className="schedule-preview" aria-live="polite">
      {isCurrent && error && <p className="entry-error">{describeError(error).message}</p>}
      {isCurrent && data && (
        <>
          <p>
            {capitalize(data.description)} {isJob && data.schedule !== text && <code>{data.schedule}</code>}
          </p>
          <p className="entry-hint">
            Next ({isJob ? `if the nodes use ${data.timeZone}` : data.timeZone}):{' '}
            {data.upcoming
              .slice(0, SHOWN_RUNS)
              .map((at) => formatRun(at, data.timeZone))
              .join(' · ')}
          </p>
        </>
      )}
    </div>
  )
}
