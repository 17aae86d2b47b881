import { usd } from '../lib/format.ts'
import { levelOf, useSpend } from '../stores/spend.ts'
import { Mark } from '../ui/Mark.tsx'

const tones = { calm: undefined, near: 'warn', over: 'bad' } as const
const words = { calm: '', near: ', nearly all that may be', over: ': the cap is reached' } as const

/** What models cost today; only where one costs anything. */
export function SpendChip() {
  const spend = useSpend((state) => state.spend)
  if (!spend || (!spend.priced && spend.today === 0)) {
    return null
  }
  const level = levelOf(spend)
  const said = `${usd(spend.today)} of ${usd(spend.dailyCap)}`
  return (
    <a
      className="chip chip-spend"
      href="/spend"
      data-tone={tones[level]}
      aria-label={`Models cost ${said} today${words[level]}`}
      title="What models cost today"
    >
      {level !== 'calm' && (
        <Mark shape={level === 'over' ? 'cross' : 'triangle'} tone={level === 'over' ? 'bad' : 'warn'} />
      )}
      <span aria-hidden="true">
        {usd(spend.today)}
        <span className="chip-cap"> / {usd(spend.dailyCap)}</span>
      </span>
    </a>
  )
}
