import { useState } from 'react'
import type { Problem } from '../../contract/rest.gen.ts'
import { ProblemControls } from './ProblemControls.tsx'
import { ProblemRow } from './ProblemRow.tsx'

const INITIAL_ROWS = 20

interface Props {
  /** The page's cluster. Empty for all clusters. */
  readonly scope: string
  readonly problems: readonly Problem[]
  /** The target whose page shows the list. */
  readonly currentTarget?: string | undefined
}

/** Open problems with all their buttons. A long list starts collapsed. */
export function ProblemList({ scope, problems, currentTarget }: Props) {
  const [showAll, setShowAll] = useState(false)
  const shown = showAll ? problems : problems.slice(0, INITIAL_ROWS)
  return (
    <>
      <ul className="problem-list">
        {shown.map((problem) => (
          <ProblemRow key={problem.id} scope={scope} problem={problem} currentTarget={currentTarget}>
            <ProblemControls problem={problem} />
          </ProblemRow>
        ))}
      </ul>
      {shown.length < problems.length && (
        <button type="button" className="btn" onClick={() => setShowAll(true)}>
          Show {problems.length - shown.length} more
        </button>
      )}
    </>
  )
}
