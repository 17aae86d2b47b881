import { TriangleAlert } from 'lucide-react'
import type { ShownPlan } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import { formatDependents, formatPlanTargets, formatUntrustedSource } from './planTargets.ts'
import './plan.css'

interface Props {
  readonly plan: ShownPlan
  /** The heading above the plan. A summary that only repeats it is left out. */
  readonly title?: string
}

/** The gate's plan for a call. Only the row "Assistant's reason" contains text from a language model. */
export function PlanDetails({ plan, title }: Props) {
  const { changes, targets, warnings, undo } = plan
  const clusterNames = useClusterStore(({ clusters }) => {
    const keys = new Set(targets.flatMap(({ target }) => target?.cluster ?? []))
    const isAmbiguous = Object.keys(clusters).length > 1
    return isAmbiguous ? [...keys].map((key) => clusters[key]?.header.name ?? key).join(', ') : null
  })
  return (
    <div className="plan">
      {plan.summary.replace(/\.$/, '?') !== title && <p className="plan-summary">{plan.summary}</p>}
      {changes.length > 0 && (
        <table className="plan-changes">
          <thead className="sr-only">
            <tr>
              <th>Item</th>
              <th>Before and after</th>
            </tr>
          </thead>
          <tbody>
            {changes.map(({ what: label, before, after }) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                <td>
                  {before !== null && <span className="dim">{before} → </span>}
                  {after ?? 'none'}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {warnings.map((warning) => (
        <p key={warning} className="plan-note text-warn">
          <TriangleAlert size={15} role="img" aria-label="Warning" /> {warning}
        </p>
      ))}
      <dl className="plan-facts">
        <Fact name="Affects" text={formatPlanTargets(targets)} />
        <Fact name="Cluster" text={clusterNames} />
        <Fact name="Dependent guests" text={formatDependents(targets)} />
        <Fact name="Duration" text={plan.duration} />
        <Fact name="How to undo" text={undo && capitalize(undo)} />
        <Fact name="Needs approval because" text={plan.raisedBecause} />
        <Fact
          name="Requested after reading"
          text={plan.untrustedSources.map(formatUntrustedSource).join(', ')}
        />
        <Fact name="Assistant’s reason" text={plan.modelSays} />
      </dl>
    </div>
  )
}

function Fact({ name, text }: { readonly name: string; readonly text: string | null }) {
  return (
    text && (
      <div>
        <dt>{name}</dt>
        <dd>{text}</dd>
      </div>
    )
  )
}
