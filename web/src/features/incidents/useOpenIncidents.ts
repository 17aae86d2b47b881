import { getApproval } from '../actions/api.ts'
import { getIncidents, planFix } from './api.ts'
import type { IncidentPage } from '../../contract/rest.gen.ts'
import { openApprovalDialog } from '../actions/store.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { type Asked, useAnswer } from '../../hooks/useAnswer.ts'

/** The open incidents of a cluster, as they come and go. */
export function useOpenIncidents(cluster: string): Asked<IncidentPage> {
  const asked = useAnswer(`incidents ${cluster}`, () => getIncidents(cluster, 'open'))
  useOnEvent(cluster, ['incident.'], asked.reload)
  return asked
}

/** Plans an incident's proposed fix on the current state and opens the approval dialog. */
export async function reviewFix(incidentId: string): Promise<void> {
  const { approvalId } = await planFix(incidentId)
  openApprovalDialog(await getApproval(approvalId))
}
