import { ShieldCheck } from 'lucide-react'
import { Popover } from '../../components/overlays/Popover.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { useHasRole } from '../auth/store.ts'
import { proposedFixes, useHealthStore } from '../clusters/healthStore.ts'
import { selectOpenApprovals, useGateStore } from '../safety/store.ts'
import { ApprovalList } from './ApprovalList.tsx'

/** The header button that counts pending approvals and proposed fixes, and opens their list. */
export function ApprovalsMenu() {
  const isOperator = useHasRole('operator')
  const pending = useGateStore((gate) => gate.pendingApprovals)
  const hasError = useGateStore((gate) => gate.error !== null)
  const health = useHealthStore((state) => state.all)
  const count = useClockStore(({ now }) => {
    const approvals = selectOpenApprovals(pending ?? [], now)
    return proposedFixes(health, approvals).reduce(
      (sum, { fixes, unlistedCount }) => sum + fixes.length + unlistedCount,
      approvals.length,
    )
  })
  if (!isOperator) {
    return null
  }
  return (
    <Popover
      label={hasError ? 'Approvals, unavailable' : `Approvals, ${count} pending`}
      trigger={
        <>
          <ShieldCheck size={16} />
          <span className="gate-chip-label">Approvals</span>
          {(hasError || count > 0) && <Badge tone="warn">{hasError ? '?' : count}</Badge>}
        </>
      }
    >
      <div className="gate-sheet approvals-sheet">
        <h2>Approvals</h2>
        <ApprovalList />
      </div>
    </Popover>
  )
}
