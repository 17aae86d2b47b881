import { useState } from 'react'
import type { Problem } from '../../../contract/rest.gen.ts'
import { IgnoreDialog } from './RecommendationRow.tsx'
import { isRecommendationOf, useRecommendations } from './useRecommendations.ts'

/** Ends a problem by ignoring the recommendation that it stands for. */
export function IgnoreProblemButton({ problem }: { readonly problem: Problem }) {
  const [isOpen, setOpen] = useState(false)
  const recommendations = useRecommendations(problem.cluster ?? '').data?.items
  const recommendation = recommendations?.find(
    (item) => isRecommendationOf(item, problem) && item.state !== 'dismissed',
  )
  if (recommendation === undefined) {
    return null
  }
  return (
    <>
      <button type="button" className="btn" onClick={() => setOpen(true)}>
        Ignore… <span className="sr-only">{problem.title}</span>
      </button>
      {isOpen && (
        <IgnoreDialog recommendation={recommendation} noun="problem" onClose={() => setOpen(false)} />
      )}
    </>
  )
}
