import { getApproval } from '../actions/api.ts'
import { openApprovalDialog } from '../actions/store.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { getIncidents, planFix } from './api.ts'

/** The open incidents of a cluster, or of all clusters when `cluster` is empty. */
export const useOpenIncidents = (cluster: string) =>
  useLiveQuery({
    queryKey: ['incidents', cluster, 'open'],
    queryFn: () => getIncidents(cluster, 'open'),
    cluster,
    refreshOn: ['incident.'],
  })

/** Plans an incident's proposed fix on the current state and opens the approval dialog. */
export async function reviewFix(incidentId: string): Promise<void> {
  const { approvalId } = await planFix(incidentId)
  openApprovalDialog(await getApproval(approvalId))
}
