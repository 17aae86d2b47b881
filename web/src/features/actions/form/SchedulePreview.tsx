import { useQuery } from '@tanstack/react-query'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { api } from '../../../lib/api/request.ts'
import { capitalize } from '../../../lib/format.ts'
import { getTimeZone } from '../../../lib/timeZone.ts'

const SHOWN_RUNS = 3

interface Props {
  readonly text: string
  readonly timeZone?: string
  /** `backup-job` is any calendar event of Proxmox. */
  readonly kind: 'action' | 'recurring' | 'backup-job'
  /** For a job that Proxmox runs, in the time zone of this cluster's nodes. */
  readonly cluster?: string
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
export function SchedulePreview({ text, timeZone = getTimeZone(), kind, cluster }: Props) {
  const settledText = useDebouncedValue(text)
  const settledZone = useDebouncedValue(timeZone)
  const isCurrent = text === settledText && timeZone === settledZone && text !== '' && timeZone !== ''
  const { data, error } = useQuery({
    queryKey: ['schedulePreview', cluster, kind, settledText, settledZone],
    queryFn: () =>
      api.get('/api/schedules/preview', {
        query: { text: settledText, timeZone: settledZone, kind, cluster: cluster ?? null },
      }),
    enabled: isCurrent,
    gcTime: 0,
    retry: false,
  })
  const isJob = kind === 'backup-job'
  const isNodeTime = cluster !== undefined && !data?.schedule.endsWith('UTC')
  return (
    <div className="schedule-preview" aria-live="polite">
      {isCurrent && error && <p className="entry-error">{describeError(error).message}</p>}
      {isCurrent && data && (
        <>
          <p>
            {capitalize(data.description)} {isJob && data.schedule !== text && <code>{data.schedule}</code>}
          </p>
          <p className="entry-hint">
            Next ({isNodeTime ? `node time, ${data.timeZone}` : data.timeZone}):{' '}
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
