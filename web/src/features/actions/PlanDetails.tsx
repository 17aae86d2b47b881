import { TriangleAlert } from 'lucide-react'
import type { ShownPlan } from '../../contract/rest.gen.ts'
import { JobPlan } from './jobs/JobPlan.tsx'
import { PlanChanges } from './PlanChanges.tsx'
import { PlanFacts } from './PlanFacts.tsx'
import './plan.css'

interface Props {
  readonly plan: ShownPlan
  /** The heading above the plan. A summary that only repeats it is left out. */
  readonly title?: string
}

/** The gate's plan for a call. Only a job's title and the row "Assistant's reason" contain a language model's prose. */
export function PlanDetails({ plan, title }: Props) {
  if (plan.steps) {
    return <JobPlan plan={plan} title={title} />
  }
  return (
    <div className="plan">
      {plan.summary.replace(/\.$/, '?') !== title && <p className="plan-summary">{plan.summary}</p>}
      <PlanChanges changes={plan.changes} />
      {plan.warnings.map((warning) => (
        <p key={warning} className="plan-note text-warn">
          <TriangleAlert size={15} role="img" aria-label="Warning" /> {warning}
        </p>
      ))}
      <PlanFacts plan={plan} />
    </div>
  )
}
