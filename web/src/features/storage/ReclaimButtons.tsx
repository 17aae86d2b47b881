import { Link } from '@tanstack/react-router'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useHasRole, useHasWholeClusters } from '../auth/store.ts'

const THIN_TYPES = ['lvmthin', 'zfspool', 'rbd']
const TOOL = 'reclaim_space'

/** Trims the guests of a thin storage, now or on a schedule. */
export function ReclaimButtons({
  cluster,
  storage,
}: {
  readonly cluster: string
  readonly storage: StorageView
}) {
  const isOperator = useHasRole('operator')
  const hasWholeClusters = useHasWholeClusters()
  if (!isOperator || !hasWholeClusters || !THIN_TYPES.includes(storage.type)) {
    return null
  }
  const args = { storage: storage.name, node: storage.node ?? undefined }
  const schedule = `${scopedPath(cluster, 'automation')}/schedules?${new URLSearchParams({ new: TOOL, args: JSON.stringify(args) })}`
  return (
    <div className="inline">
      <ActionButton
        cluster={cluster}
        request={{ title: `Reclaim space on ${storage.id}`, tool: TOOL, args: { ...args, cluster } }}
      >
        Reclaim space
      </ActionButton>
      <Link className="btn" to={schedule} href={schedule}>
        Create schedule…
      </Link>
    </div>
  )
}
