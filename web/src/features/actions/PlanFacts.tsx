import type { ShownPlan } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import { formatDowntime, formatPlanTargets, formatUntrustedSource, listDependents } from './planTargets.ts'

interface Props {
  readonly plan: ShownPlan
}

/** What else a plan interrupts, and the untrusted text behind it. These are never collapsed. */
export function EssentialFacts({ plan }: Props) {
  const { targets, steps, hasOwnSummary } = plan
  const clusterNames = useClusterStore(({ clusters }) => {
    const keys = new Set(targets.flatMap(({ target }) => target?.cluster ?? []))
    const isAmbiguous = Object.keys(clusters).length > 1
    return isAmbiguous ? [...keys].map((key) => clusters[key]?.header.name ?? key).join(', ') : null
  })
  return (
    <dl className="plan-facts">
      {!hasOwnSummary && <Fact name="Affects" text={formatPlanTargets(targets)} />}
      <Fact name="Cluster" text={clusterNames} />
      {steps ? <Fact name="Downtime" text={formatDowntime(steps)} /> : <Dependents plan={plan} />}
      <Fact
        name="Requested after reading"
        text={plan.untrustedSources.map(formatUntrustedSource).join(', ')}
      />
    </dl>
  )
}

/** Lists all dependents, unless each of them has its own row in view. */
function Dependents({ plan: { targets, changes } }: Props) {
  const names = listDependents(targets)
  const rows = new Set(changes.filter(({ isDetail }) => !isDetail).map(({ what }) => what))
  return (
    !names.every((name) => rows.has(name)) && (
      <div>
        <dt>Dependent guests</dt>
        <dd className="plan-dependents">
          {names.map((name, index) => (
            <span key={name}>{index < names.length - 1 ? `${name}, ` : name}</span>
          ))}
        </dd>
      </div>
    )
  )
}

/** The facts under Details. */
export function BackgroundFacts({
  plan: { targets, hasOwnSummary, duration, undo, raisedBecause, modelSays },
}: Props) {
  return (
    <dl className="plan-facts">
      {hasOwnSummary && <Fact name="Affects" text={formatPlanTargets(targets)} />}
      <Fact name="Duration" text={duration} />
      <Fact name="How to undo" text={undo && capitalize(undo)} />
      <Fact name="Needs approval because" text={raisedBecause} />
      <Fact name="Assistant’s reason" text={modelSays} />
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
