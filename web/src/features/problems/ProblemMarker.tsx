import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { getProblemTone } from './problemDisplay.ts'
import './problems.css'

interface Props {
  /** Worst first. */
  readonly problems: readonly Problem[] | undefined
  readonly target: string
}

/** The row already names the resource, so "Node pve2 is offline" becomes "Offline". */
function shortenTitle({ title, affected, target: subject }: Problem, target: string): string {
  const name = `${affected[0]?.name} `
  const start = title.indexOf(name)
  const startsWithName = start === 0 || /^(Guest|Node|Storage) $/.test(title.slice(0, start))
  if (subject !== target || !startsWithName) {
    return title
  }
  return capitalize(title.slice(start + name.length).replace(/^(is|has an?|has) /, ''))
}

/** Names the worst problem of a resource in its table row. */
export function ProblemMarker({ problems, target }: Props) {
  const worst = problems?.[0]
  if (!problems || !worst) {
    return null
  }
  return (
    <>
      {' '}
      <span
        className={`problem-marker text-${getProblemTone(problems)}`}
        title={problems.map(({ title }) => title).join('\n')}
      >
        <StatusIcon {...statusAppearance(worst.level)} label={worst.level} />
        {shortenTitle(worst, target)}
        {problems.length > 1 && ` (+${problems.length - 1})`}
      </span>
    </>
  )
}
