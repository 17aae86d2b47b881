import type { ReactNode } from 'react'
import '../plan.css'
import './job-steps.css'

export const StepList = ({ children }: { readonly children: ReactNode }) => (
  <ol className="job-steps" aria-label="Steps">
    {children}
  </ol>
)

interface Props {
  readonly number: number
  readonly summary: string
  /** Shown beside the first lines of the summary. */
  readonly aside?: ReactNode
  readonly children: ReactNode
}

/** A step of a job. Its number has a column that no text can reach, so a summary cannot imitate another step. */
export const StepItem = ({ number, summary, aside, children }: Props) => (
  <li className="job-step">
    <span className="job-step-number">{number}</span>
    <div className="job-step-body">
      <div>
        {aside && <div className="job-step-aside">{aside}</div>}
        <p className="plan-text job-step-summary">{summary}</p>
      </div>
      {children}
    </div>
  </li>
)
