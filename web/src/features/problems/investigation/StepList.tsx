import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import type { InvestigationStep, InvestigationStepState } from '../../../contract/rest.gen.ts'
import { capitalize } from '../../../lib/format.ts'
import { formatToolName } from '../../actions/formatTool.ts'

const TONES: Readonly<Record<Exclude<InvestigationStepState, 'completed'>, BadgeTone>> = {
  running: 'info',
  failed: 'warn',
  refused: 'bad',
}

/** A model's step has the name of its tool. */
export const formatStepName = ({ name }: InvestigationStep): string =>
  /^[a-z_]+$/.test(name) ? formatToolName(name) : name

interface Props {
  readonly steps: readonly InvestigationStep[]
  /** Shows the steps as progress. Afterwards they are collapsed. */
  readonly isRunning: boolean
}

/** The reads of an investigation, in order. */
export function StepList({ steps, isRunning }: Props) {
  // Steps are only appended, so the position identifies a step.
  const numbered = steps.map((step, position) => ({ step, position }))
  return (
    <details open={isRunning}>
      <summary className="dim">Investigation steps</summary>
      <ol className="investigation-steps" aria-label="Steps">
        {numbered.map(({ step, position }) => (
          <li key={position}>
            {step.state !== 'completed' && <Badge tone={TONES[step.state]}>{capitalize(step.state)}</Badge>}{' '}
            {formatStepName(step)}
            {step.arguments !== null && <span className="dim"> ({step.arguments})</span>}
            {step.error !== null && <p className="dim">{step.error}</p>}
          </li>
        ))}
      </ol>
    </details>
  )
}
