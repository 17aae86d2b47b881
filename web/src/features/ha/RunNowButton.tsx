import type { ReplicationJobView, ReplicationState } from '../../contract/rest.gen.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { getRunReplicationRequest } from './requests.ts'

const RUNNABLE: readonly ReplicationState[] = ['failed', 'overdue', 'waiting', 'ok']

export function RunNowButton({
  cluster,
  job,
}: {
  readonly cluster: string
  readonly job: ReplicationJobView
}) {
  const { vmid, name, target, state } = job
  if (name === null || target === null || !RUNNABLE.includes(state)) {
    return null
  }
  return (
    <ActionButton cluster={cluster} request={getRunReplicationRequest(cluster, { vmid, name }, target)}>
      Run now
    </ActionButton>
  )
}
