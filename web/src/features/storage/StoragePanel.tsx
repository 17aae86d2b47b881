import { memo, useMemo } from 'react'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { formatBytes, safeRatio } from '../../lib/format.ts'
import { storagePath } from '../../lib/paths.ts'
import { useCluster } from '../clusters/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { UsageBar } from '../../components/UsageBar.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Notice } from '../../components/Notice.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'
import './storage-panel.css'

export default function StoragePanel() {
  const storages = useCluster((cluster) => cluster.storages)
  const key = useCluster((cluster) => cluster.key)
  const { availability: sight, ...why } = useDataAvailability('canSeeStorage')
  const sorted = useMemo(
    () =>
      [...(storages?.values() ?? [])].sort(
        (a, b) =>
          Number(b.shared) - Number(a.shared) || a.name.localeCompare(b.name) || a.id.localeCompare(b.id),
      ),
    [storages],
  )
  if (sorted.length === 0 && sight !== 'seen') {
    return <DataUnavailable subject="storage" availability={sight} {...why} />
  }
  if (sorted.length === 0) {
    return (
      <Notice title="No storage">
        <p>Proxmox answered and listed none.</p>
      </Notice>
    )
  }
  return (
    <ul className="storages">
      {sorted.map((storage) => (
        <StorageRow key={storage.id} cluster={key ?? ''} storage={storage} />
      ))}
    </ul>
  )
}

const StorageRow = memo(function StorageRow({ cluster, storage }: { cluster: string; storage: StorageView }) {
  const state = storage.missing ? 'missing' : storage.status
  const known = state === 'available'
  const used = known ? safeRatio(storage.used, storage.total) : null
  return (
    <li className="storage" data-state={state}>
      <StatusIcon {...statusAppearance(state)} label={state} />
      <a className="storage-name cut" href={storagePath(cluster, storage)}>
        {storage.name} <span className="storage-where">{storage.shared ? 'shared' : storage.node}</span>
      </a>
      <span className="storage-size">
        {known ? `${formatBytes(storage.used)} / ${formatBytes(storage.total)}` : state}
      </span>
      <UsageBar label={`${storage.name} in use`} fraction={used} warningThreshold={0.8} criticalThreshold={0.9} />
    </li>
  )
})
