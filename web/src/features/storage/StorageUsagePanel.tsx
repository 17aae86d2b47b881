import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { formatBytes, formatCount, formatDate, safeRatio } from '../../lib/format.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useClusterStore } from '../clusters/store.ts'
import { type StorageUsage, type StorageUse, storageUsageQuery } from './api.ts'
import { ReclaimButtons } from './ReclaimButtons.tsx'
import { getUsageTone } from './storageText.ts'
import { UsageBreakdown } from './UsageBreakdown.tsx'
import './storage.css'

/** One for each chart color. */
const MAX_PARTS = 6

const KIND_NAMES: Readonly<Record<StorageUse['kind'], string>> = {
  disk: 'Disk',
  unusedDisk: 'Unused disk',
  orphanedDisk: 'Orphaned disk',
  snapshot: 'Snapshot',
  backups: 'Backups',
  installMedia: 'ISO or template',
  other: 'File',
}

interface UseProps {
  readonly cluster: string
  readonly use: StorageUse
}

function Description({ cluster, use: { vmid, description, at } }: UseProps) {
  const hasGuest = useClusterStore(({ clusters }) => clusters[cluster]?.guests.has(vmid ?? 0) ?? false)
  return (
    <>
      {vmid && hasGuest ? <Link to={guestPath(cluster, vmid)}>{description}</Link> : description}
      {at && <span className="dim"> from {formatDate(at)}</span>}
    </>
  )
}

function DeleteSnapshotButton({ cluster, use: { vmid, name, description } }: UseProps) {
  const request = {
    title: `Delete snapshot ${description}`,
    tool: 'delete_snapshot',
    args: { guest: vmid, name, cluster },
    confirmLabel: 'Delete snapshot',
  }
  return (
    <span className="volume-action">
      <ActionButton cluster={cluster} request={request}>
        Delete snapshot…
      </ActionButton>
    </span>
  )
}

function formatSize({ sizeBytes, configuredBytes }: StorageUse): string {
  if (sizeBytes == null) {
    return 'Unknown'
  }
  const size = formatBytes(sizeBytes)
  return configuredBytes == null ? size : `${size} of ${formatBytes(configuredBytes)}`
}

function SpaceFacts({ usage }: { readonly usage: Partial<StorageUsage> }) {
  const facts = [
    ['Written', usage.writtenBytes],
    ['Reserved', usage.reservedBytes],
    ['Snapshots', usage.snapshotBytes],
    ['Promised to guests', usage.promisedBytes],
  ] as const
  const known = facts.filter(([, bytes]) => bytes != null)
  if (known.length === 0) {
    return null
  }
  return (
    <dl className="storage-space">
      {known.map(([label, bytes]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{formatBytes(bytes)}</dd>
        </div>
      ))}
    </dl>
  )
}

const createColumns = (cluster: string): readonly Column<StorageUse>[] => [
  {
    id: 'name',
    header: 'Name',
    rowHeader: true,
    wrap: true,
    value: (use) => use.description,
    cell: (use) => <Description cluster={cluster} use={use} />,
  },
  {
    id: 'kind',
    header: 'Type',
    hideBelow: 'sm',
    width: 160,
    value: (use) => (use.createdByJarvis ? 'Snapshot by Jarvis' : KIND_NAMES[use.kind]),
  },
  {
    id: 'size',
    header: 'Size',
    width: 150,
    wrap: true,
    align: 'right',
    descFirst: true,
    value: (use) => use.sizeBytes ?? null,
    cell: formatSize,
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    hideBelow: 'sm',
    width: 160,
    align: 'right',
    cell: (use) => use.kind === 'snapshot' && <DeleteSnapshotButton cluster={cluster} use={use} />,
  },
]

/** What uses the storage, largest first, and how to free space. */
export function StorageUsagePanel({
  cluster,
  storage,
}: {
  readonly cluster: string
  readonly storage: StorageView
}) {
  const query = useQuery(storageUsageQuery(cluster, storage.name, storage.node))
  const columns = useMemo(() => createColumns(cluster), [cluster])
  return (
    <Panel title="What uses the space">
      <QueryBoundary subject="what uses the space" query={query} lines={5}>
        {({ items, notShown, advice, notes, ...usage }) => (
          <div className="stack">
            <UsageBreakdown cluster={cluster} storage={storage} items={items} maxParts={MAX_PARTS} />
            <SpaceFacts usage={usage} />
            <DataTable
              label="Largest uses"
              rows={items}
              columns={columns}
              getRowId={(use) => `${use.kind} ${use.name} ${use.description}`}
              empty="No volumes"
            />
            {(notShown > 0 || notes.length > 0) && (
              <p className="dim">
                {notShown > 0 && `${formatCount(notShown, 'more item')} not shown. `}
                {notes.join(' ')}
              </p>
            )}
            <Details
              title="How to free space"
              open={getUsageTone(safeRatio(storage.used, storage.total)) !== undefined}
            >
              <ul className="storage-advice">
                {advice.map((text) => (
                  <li key={text}>{text}</li>
                ))}
              </ul>
            </Details>
            <ReclaimButtons cluster={cluster} storage={storage} />
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
