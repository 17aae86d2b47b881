import { formatUsd } from '../../lib/format.ts'
import { getSpendLevel, useSpendStore } from './store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'

const tones = { calm: undefined, near: 'warn', over: 'bad' } as const
const words = { calm: '', near: ', nearly all that may be', over: ': the cap is reached' } as const

/** What models cost today; only where one costs anything. */
export function SpendingChip() {
  const spend = useSpendStore((state) => state.spend)
  if (!spend || (!spend.priced && spend.today === 0)) {
    return null
  }
  const level = getSpendLevel(spend)
  const said = `${formatUsd(spend.today)} of ${formatUsd(spend.dailyCap)}`
  return (
    <a
      className="chip chip-spend"
      href="/spend"
      data-tone={tones[level]}
      aria-label={`Models cost ${said} today${words[level]}`}
      title="What models cost today"
    >
      {level !== 'calm' && (
        <StatusIcon shape={level === 'over' ? 'cross' : 'triangle'} tone={level === 'over' ? 'bad' : 'warn'} />
      )}
      <span aria-hidden="true">
        {formatUsd(spend.today)}
        <span className="chip-cap"> / {formatUsd(spend.dailyCap)}</span>
      </span>
    </a>
  )
}
