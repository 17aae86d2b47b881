import { ChangeTimeline } from '../../features/changes/ChangeTimeline.tsx'
import type { GuestProps } from '../../features/guests/detail/guestProps.ts'
import type { NodeTabProps } from '../../features/nodes/tabs/tabProps.ts'

export function GuestChangesTab({ cluster, guest }: GuestProps) {
  return <ChangeTimeline cluster={cluster} target={{ vmid: guest.vmid }} />
}

export function NodeChangesTab({ cluster, node }: NodeTabProps) {
  return <ChangeTimeline cluster={cluster} target={{ node: node.name }} />
}
