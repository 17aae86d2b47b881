import type { ProposedCall } from '../../../contract/rest.gen.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { ActionButton } from '../buttons/ActionButton.tsx'
import type { ActionDialog } from '../store.ts'

interface Props {
  /** Null for an action on a backup server. */
  readonly cluster: string | null
  readonly offer: ProposedCall
  /** Replaces the server's description where the row already names the target. */
  readonly label?: string | undefined
}

interface OfferArguments {
  readonly guest?: number
  readonly node?: string
  readonly mount_point?: string
  readonly add_gib?: number
}

/** Their titles, such as "Bulk action", do not say what the button does. */
const GENERAL_TOOLS = ['bulk_guests', 'run_job']

/** A value that users may want to change, or a result that they need to read, opens a dialog. */
function findDialog(
  cluster: string,
  tool: string,
  args: OfferArguments,
  isContainer: boolean,
): ActionDialog | undefined {
  if (tool === 'add_space' && args.guest !== undefined) {
    return {
      kind: 'addSpace',
      cluster,
      vmid: args.guest,
      space: { mountPoint: args.mount_point, gib: args.add_gib },
    }
  }
  // A container on a directory storage needs another mode.
  if (tool === 'backup_guest' && args.guest !== undefined && isContainer && Object.keys(args).length === 1) {
    return { kind: 'backup', cluster, vmid: args.guest }
  }
  return tool === 'check_upgrade_readiness' && args.node !== undefined
    ? { kind: 'upgradeReadiness', cluster, node: args.node }
    : undefined
}

/** Runs a proposed call through the safety gate as the signed-in user. */
export function OfferButton({ cluster, offer, label }: Props) {
  const args = JSON.parse(offer.arguments)
  const isContainer = useClusterStore(
    ({ clusters }) => clusters[cluster ?? '']?.guests.get(args.guest)?.type === 'container',
  )
  const request = {
    title: offer.description,
    tool: offer.tool,
    args: cluster === null ? args : { ...args, cluster },
    ...(GENERAL_TOOLS.includes(offer.tool) && { confirmLabel: offer.description }),
  }
  return (
    <ActionButton
      cluster={cluster ?? ''}
      request={request}
      dialog={findDialog(cluster ?? '', offer.tool, args, isContainer)}
    >
      {label ?? offer.description}
    </ActionButton>
  )
}
