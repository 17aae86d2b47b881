import { Badge, type BadgeTone } from '../../../components/Badge.tsx'
import type { InvestigationStep, InvestigationStepState } from '../../../contract/rest.gen.ts'
import { capitalize } from '../../../lib/format.ts'

const TONES: Readonly<Record<InvestigationStepState, BadgeTone>> = {
  running: 'info',
  completed: 'neutral',
  failed: 'warn',
  refused: 'bad',
}

/** The reads of an investigation, in order. A completed read shows the ID by which claims cite it. */
export function StepList({ steps }: { readonly steps: readonly InvestigationStep[] }) {
  // Steps are only appended, so the position identifies a step.
  const numbered = steps.map((step, position) => ({ ...step, position }))
  return (
    <div className="stack">
      <h3>Steps</h3>
      <ol className="investigation-steps" aria-label="Steps">
        {numbered.map(({ position, name, arguments: args, state, source, error }) => (
          <li key={position}>
            <Badge tone={TONES[state]}>{source ?? capitalize(state)}</Badge> {name}
            {args !== null && <span className="dim"> ({args})</span>}
            {error !== null && <p className="dim">{error}</p>}
          </li>
        ))}
      </ol>
    </div>
  )
}
