import { DescriptionList } from '../../components/DescriptionList.tsx'
import { Popover } from '../../components/Popover.tsx'
import { formatBytes, formatMilliseconds, formatTime } from '../../lib/format.ts'
import { useCluster } from './store.ts'

/** The load that monitoring puts on the Proxmox API. */
export function PollingStats() {
  const header = useCluster((cluster) => cluster.header)
  const observer = header?.observer
  if (!header || !observer) {
    return null
  }
  const { callsPerMinute, bytesPerMinute, answerMilliseconds, endpoint } = observer
  const calls = Math.round(callsPerMinute).toString()
  return (
    <Popover
      label={`API usage: ${calls} calls/min`}
      className="chip"
      trigger={
        <>
          <svg className="mark tone-accent" viewBox="0 0 10 10" aria-hidden="true">
            <path d="M0 6h2.5l1.5-4.5l2 7l1.5-4h2.5" fill="none" stroke="currentColor" strokeWidth="1.3" />
          </svg>
          <span>{calls} calls/min</span>
        </>
      }
    >
      <h3 className="sheet-title">API usage</h3>
      <p className="dim">Requests from Jarvis to Proxmox in the last minute.</p>
      <DescriptionList
        rows={[
          ['Calls', `${calls} / min`],
          ['Received', `${formatBytes(bytesPerMinute)} / min`],
          ['Response time', answerMilliseconds === null ? null : formatMilliseconds(answerMilliseconds)],
          ['Poll interval', `${header.cadenceSeconds} s`],
          ['Last poll', header.observedAt === null ? null : formatTime(header.observedAt)],
          ['Endpoint', endpoint],
          ['Proxmox VE', header.version],
        ]}
      />
    </Popover>
  )
}
