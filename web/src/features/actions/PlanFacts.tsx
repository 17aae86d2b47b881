import type { ShownPlan } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import { formatDependents, formatDowntime, formatPlanTargets, formatUntrustedSource } from './planTargets.ts'

/** What a plan affects, and why it was requested. */
export function PlanFacts({ plan }: { readonly plan: ShownPlan }) {
  const { targets, undo, steps } = plan
  const clusterNames = useClusterStore(({ clusters }) => {
    const keys = new Set(targets.flatMap(({ target }) => target?.cluster ?? []))
    const isAmbiguous = Object.keys(clusters).length > 1
    return isAmbiguous ? [...keys].map((key) => clusters[key]?.header.name ?? key).join(', ') : null
  })
  return (
    <dl className="plan-facts">
      <Fact name="Affects" text={formatPlanTargets(targets)} />
      <Fact name="Cluster" text={clusterNames} />
      {steps ? (
        <Fact name="Downtime" text={formatDowntime(steps)} />
      ) : (
        <Fact name="Dependent guests" text={formatDependents(targets)} />
      )}
      <Fact name="Duration" text={plan.duration} />
      <Fact name="How to undo" text={undo && capitalize(undo)} />
      <Fact name="Needs approval because" text={plan.raisedBecause} />
      <Fact
        name="Requested after reading"
        text={plan.untrustedSources.map(formatUntrustedSource).join(', ')}
      />
      <Fact name="Assistant’s reason" text={plan.modelSays} />
    </dl>
  )
}

export function Fact({ name, text }: { readonly name: string; readonly text: string | null }) {
  return (
    text && (
      <div>
        <dt>{name}</dt>
        <dd>{text}</dd>
      </div>
    )
  )
}
