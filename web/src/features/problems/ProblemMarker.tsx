import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { Problem } from '../../contract/rest.gen.ts'
import { getProblemTone } from './problemDisplay.ts'
import './problems.css'

interface Props {
  /** Worst first. */
  readonly problems: readonly Problem[] | undefined
  readonly target: string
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
        {(worst.target === target && worst.shortTitle) || worst.title}
        {problems.length > 1 && ` (+${problems.length - 1})`}
      </span>
    </>
  )
}
