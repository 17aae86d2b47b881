import { Link } from '@tanstack/react-router'
import { memo, useMemo } from 'react'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../components/status/statusAppearance.ts'
import { formatCount } from '../../../lib/format.ts'
import { guestPath, scopedPath } from '../../../lib/routing/paths.ts'
import { useHealthStore } from '../../clusters/healthStore.ts'
import { DataNotices } from '../DataNotices.tsx'
import { isSingleNode, type PanelProps } from '../panelProps.ts'
import { buildGuestMap, type MapGroup, type MapGuest } from './guestMap.ts'
import './guest-map.css'

/** Each node with its guests by name. */
export function GuestMapView({ scope, clusters }: PanelProps) {
  const health = useHealthStore(({ all }) => all)
  const { groups, hiddenNodes } = useMemo(() => buildGuestMap(clusters, health), [clusters, health])
  return (
    <div className="guest-map">
      <div className="guest-map-groups">
        <DataNotices
          clusters={clusters}
          subject="guests"
          emptyTitle="No guests"
          isEmpty={groups.length === 0}
        />
        {groups.map((group) => (
          <NodeGroup
            key={`${group.cluster.key} ${group.node}`}
            group={group}
            showCluster={clusters.length > 1}
            showNode={!isSingleNode(clusters)}
          />
        ))}
        {hiddenNodes > 0 && (
          <Link className="link" to={scopedPath(scope, 'guests')}>
            Guests of {formatCount(hiddenNodes, 'more node')}
          </Link>
        )}
      </div>
    </div>
  )
}

interface GroupProps {
  readonly group: MapGroup
  readonly showCluster: boolean
  readonly showNode: boolean
}

function NodeGroup({ group, showCluster, showNode }: GroupProps) {
  const { cluster, node, guests, total } = group
  const allUrl = `${scopedPath(cluster.key, 'guests')}?${new URLSearchParams({ node })}`
  return (
    <div>
      <div className="guest-map-node">
        {showNode && <h3>{showCluster ? `${node} · ${cluster.name}` : node}</h3>}
        {total > guests.length && (
          <Link className="link" to={allUrl} href={allUrl}>
            All {formatCount(total, 'guest')}
            <span className="sr-only"> on {node}</span>
          </Link>
        )}
      </div>
      <ul className="guest-map-guests">
        {guests.map((guest) => (
          <GuestTile key={guest.vmid} cluster={cluster.key} {...guest} />
        ))}
      </ul>
    </div>
  )
}

const getLevel = (isCritical: boolean) => (isCritical ? 'critical' : 'warning')

const GuestTile = memo(
  ({ cluster, vmid, name, state, isCritical }: MapGuest & { readonly cluster: string }) => (
    <li data-state={state} data-critical={isCritical}>
      <Link to={guestPath(cluster, vmid)} title={`${name} (${vmid}): ${state}`}>
        <StatusIcon {...statusAppearance(state === 'problem' ? getLevel(isCritical) : state)} />
        <span className="truncate">{name}</span> <span className="sr-only">({vmid})</span>
        <span className="sr-only">, {state}</span>
      </Link>
    </li>
  ),
)
