import { useState } from 'react'
import type { Problem } from '../../../contract/rest.gen.ts'
import { IgnoreDialog } from './RecommendationRow.tsx'
import { isFindingOf, useFindings } from './useFindings.ts'

/** Ends a problem by ignoring the recommendation that it stands for. */
export function IgnoreProblemButton({ problem }: { readonly problem: Problem }) {
  const [isOpen, setOpen] = useState(false)
  const findings = useFindings(problem.cluster ?? '').data?.items
  const finding = findings?.find((item) => isFindingOf(item, problem) && item.state !== 'dismissed')
  if (finding === undefined) {
    return null
  }
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        Ignore… <span className="sr-only">{problem.title}</span>
      </button>
      {isOpen && <IgnoreDialog finding={finding} noun="problem" onClose={() => setOpen(false)} />}
    </>
  )
}
