import { definePanel } from '../../app/panel.ts'
import { later } from '../../lib/later.ts'
import { useGate } from '../../stores/gate.ts'
import { proposedFixes, useHealthStore } from '../../stores/health.ts'

function usePendingCount(): number | null {
  const waiting = useGate((gate) => gate.waiting)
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
  view: later(() => import('./Approvals.tsx')),
})
