import { getMonitorStatus } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { AUTONOMY_LEVELS } from './incidentDisplay.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'

/** How far the monitor goes in this cluster, and why it does nothing where it does. */
export function AutonomyStatus({ cluster }: { readonly cluster: string }) {
  const { value, reload } = useAnswer('monitor status', getMonitorStatus)
  useOnEvent(cluster, ['monitor.'], reload)
  const here = value?.clusters.find((each) => each.cluster === cluster)
  if (!value || !here) {
    return null
  }
  const level = AUTONOMY_LEVELS[here.level]
  const held = value.trouble ?? (value.stopped ? 'The kill switch is on: nothing is cured.' : null)
  return (
    <p className="incidents-standing">
      <a className="detail-link" href="/settings/monitoring" title={level?.words}>
        Autonomy: {level?.name.toLowerCase()}
      </a>
      {here.mayAct === false && <span>Monitor only: the API token cannot apply fixes.</span>}
      {held !== null && (
        <span>
          <StatusIcon shape="triangle" tone="warn" /> {held}
        </span>
      )}
      <a className="detail-link" href={`/c/${encodeURIComponent(cluster)}/runbooks`}>
        Runbooks
      </a>
    </p>
  )
}
