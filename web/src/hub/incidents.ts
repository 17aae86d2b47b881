import { approval } from '../api/gate.ts'
import { incidents, planCure } from '../api/monitoring.ts'
import type { IncidentPage } from '../contract/rest.gen.ts'
import { askAbout } from '../stores/acts.ts'
import { useHappened } from '../stores/useHappened.ts'
import { type Asked, useAnswer } from './useAnswer.ts'

/** The open incidents of a cluster, as they come and go. */
export function useOpenIncidents(cluster: string): Asked<IncidentPage> {
  const asked = useAnswer(`incidents ${cluster}`, () => incidents(cluster, 'open'))
  useHappened(cluster, ['incident.'], asked.reload)
  return asked
}

/** Plans an incident's proposed fix on the current state and opens the approval dialog. */
export async function reviewFix(incidentId: string): Promise<void> {
  const { approvalId } = await planCure(incidentId)
  askAbout(await approval(approvalId))
}
