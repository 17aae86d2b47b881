import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useGateStore } from '../../features/approvals/store.ts'
import { proposedFixes, useHealthStore } from '../../features/clusters/healthStore.ts'

function usePendingCount(): number | null {
  const waiting = useGateStore((gate) => gate.pendingApprovals)
  const health = useHealthStore((store) => store.all)
  if (waiting === null) {
    return null
  }
  return proposedFixes(health, waiting).reduce(
    (total, { fixes, unlistedCount }) => total + fixes.length + unlistedCount,
    waiting.length,
  )
}

export default definePanel({
  id: 'approvals',
  title: 'Approvals',
  key: 'a',
  slot: 'right',
  order: 0,
  role: 'operator',
  scrolls: true,
  useCount: usePendingCount,
  view: lazyWithPreload(() => import('../../features/approvals/ApprovalsPanel.tsx')),
})
