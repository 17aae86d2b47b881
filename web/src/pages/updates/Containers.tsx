import { containerUpdates } from '../../api/updates.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { path } from '../../lib/match.ts'
import { guestPath } from '../../lib/places.ts'
import { Offers } from '../../parts/acts/Offers.tsx'
import { containerOffers } from '../../parts/acts/upkeep.ts'
import type { Act } from '../../stores/acts.ts'
import { useCluster, useClusters } from '../../stores/clusters.ts'
import { useMay } from '../../stores/session.ts'
import { useEnded } from '../../stores/useEnded.ts'
import { Told } from '../../ui/Told.tsx'
import { Amount } from './Packages.tsx'

interface Props {
  readonly cluster: string
  readonly node: string
}

const runs = (node: string) => (guest: { node: string; type: string; status: string; template: boolean }) =>
  guest.node === node && guest.type === 'container' && guest.status === 'running' && !guest.template

/** What may have changed the answer: for it programs are run in each container, which is not done without need. */
const changes =
  (cluster: string, node: string) =>
  ({ tool, args }: Act): boolean =>
    (tool === 'refresh_container_updates' || tool === 'upgrade_container') &&
    args.cluster === cluster &&
    useClusters.getState().all[cluster]?.guests.get(Number(args.guest))?.node === node

/** The containers that run on a node; what they could upgrade only SSH to the node tells, and operators alone may ask. */
export function Containers({ cluster, node }: Props) {
  const any = useCluster((whole) => [...whole.guests.values()].some(runs(node)))
  const may = useMay('operator')
  return any && may ? <Running cluster={cluster} node={node} /> : null
}

function Running({ cluster, node }: Props) {
  const asked = useAnswer(`container updates ${cluster} ${node}`, () => containerUpdates(cluster, node))
  const sets = useMay('admin')
  useEnded(asked.reload, changes(cluster, node))
  if (asked.value === null && asked.refusal) {
    return (
      <p className="dim">
        What its containers could upgrade is not known. {asked.refusal.words}{' '}
        {sets && /SSH is not set up/.test(asked.refusal.words) && (
          <a className="detail-link" href={path('settings', 'ssh')}>
            Set up SSH
          </a>
        )}
      </p>
    )
  }
  return (
    <Told what={`updates of the containers on ${node}`} asked={asked} lines={2}>
      {(containers) => (
        <ul className="updates-containers" aria-label={`Containers on ${node}`}>
          {containers.map(({ vmid, name, total, security, why }) => (
            <li key={vmid}>
              <a href={guestPath(cluster, vmid)}>
                {name} <span className="mono dim">{vmid}</span>
              </a>
              {total === null ? (
                <span className="dim">not known: {why}</span>
              ) : (
                <span className="updates-amount">
                  <Amount total={total} security={security ?? 0} />
                </span>
              )}
              {total !== null && (
                <Offers
                  label={`What can be done to the packages of ${name}`}
                  offers={containerOffers(cluster, vmid, name, total > 0)}
                />
              )}
            </li>
          ))}
        </ul>
      )}
    </Told>
  )
}
