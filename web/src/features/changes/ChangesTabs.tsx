import type { GuestProps } from '../guests/detail/guestProps.ts'
import type { NodeTabProps } from '../nodes/tabs/tabProps.ts'
import { ChangeTimeline } from './ChangeTimeline.tsx'

export function GuestChangesTab({ cluster, guest }: GuestProps) {
  return <ChangeTimeline cluster={cluster} target={{ vmid: guest.vmid }} />
}

export function NodeChangesTab({ cluster, node }: NodeTabProps) {
  return <ChangeTimeline cluster={cluster} target={{ node: node.name }} />
}
