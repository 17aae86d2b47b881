import type { GuestView } from '../../contract/hubs.gen.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { ToolRequest } from '../actions/store.ts'

type NamedGuest = Pick<GuestView, 'name' | 'vmid'>

export const getRemoveFromHaRequest = (cluster: string, guest: NamedGuest): ToolRequest => ({
  title: `Remove ${formatGuest(guest)} from HA`,
  confirmLabel: 'Remove from HA',
  tool: 'remove_from_ha',
  args: { guest: guest.vmid, cluster },
})

export const getRunReplicationRequest = (
  cluster: string,
  guest: NamedGuest,
  target: string,
): ToolRequest => ({
  title: `Replicate ${formatGuest(guest)} to ${target}`,
  tool: 'run_replication',
  args: { guest: guest.vmid, target_node: target, cluster },
})
