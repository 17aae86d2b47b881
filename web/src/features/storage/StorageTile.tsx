import { useQuery } from '@tanstack/react-query'
import { PlainLink } from '../../components/PlainLink.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { useWasVisible } from '../../hooks/useWasVisible.ts'
import { capitalize, formatPercent, formatUsage } from '../../lib/format.ts'
import { storagePath } from '../../lib/routing/paths.ts'
import { useHasWholeClusters } from '../auth/store.ts'
import { StatusBadge } from '../clusters/resources/StatusBadge.tsx'
import { ProblemMarker } from '../problems/ProblemMarker.tsx'
import { storagePoolQuery, storageUsageQuery } from './api.ts'
import { ForecastLabel } from './ForecastLabel.tsx'
import { describeLayout, PoolDisks } from './PoolDisks.tsx'
import { hasPool } from './StoragePoolPanel.tsx'
import { getProblemNodes, type StorageRow } from './storageRows.ts'
import { getTypeName, getUsageTone, MAX_FORECAST_DAYS } from './storageText.ts'
import { UsageBreakdown } from './UsageBreakdown.tsx'
import { getZfsHealth } from './zfsHealth.ts'
import './storage.css'

const MAX_PARTS = 3

/** The content and the disks take many Proxmox calls to read, and change slowly. */
const SLOW_DATA = { staleTime: 5 * 60_000, refetchOnWindowFocus: false, retry: false } as const

interface Props {
  readonly row: StorageRow
  readonly problems: readonly Problem[] | undefined
}

/** A storage with what backs it and what fills it. Without those, it still shows its usage. */
export function StorageTile({ row, problems }: Props) {
  const { cluster, storage, status, usedFraction, outlook } = row
  const [wasVisible, ref] = useWasVisible()
  const isAvailable = status === 'available'
  const enabled = wasVisible && isAvailable
  const canReadPool = useHasWholeClusters() && hasPool(storage)
  const usage = useQuery({
    ...storageUsageQuery(cluster, storage.name, storage.node),
    ...SLOW_DATA,
    enabled,
  }).data
  const pool = useQuery({
    ...storagePoolQuery(cluster, storage.name, storage.node),
    ...SLOW_DATA,
    enabled: enabled && canReadPool,
  }).data
  const health = pool?.health ? getZfsHealth(pool.health) : null
  return (
    <li ref={ref} className="storage-tile">
      <div className="storage-tile-heading">
        <PlainLink to={storagePath(cluster, storage)}>{storage.name}</PlainLink>
        <span className="dim">
          {getTypeName(storage.type)}
          {isAvailable && pool && `, ${describeLayout(pool)}`}
        </span>
        {isAvailable && pool && <PoolDisks pool={pool} />}
        {isAvailable && health && health.tone !== 'ok' && <Badge tone={health.tone}>{health.label}</Badge>}
      </div>
      {isAvailable ? (
        <>
          <p className="storage-tile-figures">
            <b data-tone={getUsageTone(usedFraction)}>
              {usedFraction === null ? 'Unknown' : formatPercent(usedFraction)}
            </b>{' '}
            <span className="dim grow">{formatUsage(storage.used, storage.total)}</span>{' '}
            {(outlook?.daysUntilFull ?? Infinity) <= MAX_FORECAST_DAYS && (
              <span className="dim">
                <ForecastLabel outlook={outlook} />
              </span>
            )}
          </p>
          <UsageBreakdown
            cluster={cluster}
            storage={storage}
            items={usage?.items ?? []}
            maxParts={MAX_PARTS}
          />
        </>
      ) : (
        <p>
          <StatusBadge status={status} />
        </p>
      )}
      {storage.shared &&
        getProblemNodes(row).map(({ node, status: onNode }) => (
          <p key={node} className="text-warn">
            {capitalize(onNode)} on {node}
          </p>
        ))}
      <ProblemMarker problems={problems} target={`storage/${storage.id}`} />
    </li>
  )
}
