import { Link } from '@tanstack/react-router'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { formatUsd } from '../../lib/format.ts'
import { getSpendingLevel, useSpendingStore } from './store.ts'

const levelSuffixes = { normal: '', near: ', near the cap', over: ', cap reached' } as const

/** Today's model costs. Hidden if all models are free. */
export function SpendingChip() {
  const spend = useSpendingStore((state) => state.spend)
  if (!spend || (!spend.priced && spend.today === 0)) {
    return null
  }
  const level = getSpendingLevel(spend)
  const label = `AI spending today: ${formatUsd(spend.today)} of ${formatUsd(spend.dailyCap)}${levelSuffixes[level]}`
  return (
    <Link className="chip" to="/spend" aria-label={label} title={label}>
      {level === 'near' && <StatusIcon shape="triangle" tone="warn" />}
      {level === 'over' && <StatusIcon shape="cross" tone="bad" />}
      <span className="truncate" aria-hidden="true">
        AI {formatUsd(spend.today)}
        <span className="dim"> / {formatUsd(spend.dailyCap)}</span>
      </span>
    </Link>
  )
}
