import { useMemo } from 'react'
import { usePrefetchNodeMetrics } from '../history/usePrefetchNodeMetrics.ts'
import { useCluster } from '../clusters/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { Notice } from '../../components/Notice.tsx'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'
import { NodeCard } from './NodeCard.tsx'
import './nodes-panel.css'

export default function NodesPanel() {
  const nodes = useCluster((cluster) => cluster.nodes)
  const key = useCluster((cluster) => cluster.key)
  usePrefetchNodeMetrics(key, nodes)
  const { availability: sight, ...why } = useDataAvailability('canSeeNodes')
  const sorted = useMemo(
    () => [...(nodes?.values() ?? [])].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
    [nodes],
  )
  if (sorted.length === 0 && sight !== 'seen') {
    return <DataUnavailable subject="nodes" availability={sight} {...why} />
  }
  if (sorted.length === 0 || key === null) {
    return (
      <Notice title="No nodes">
        <p>Proxmox answered and listed none.</p>
      </Notice>
    )
  }
  return (
    <ul className="nodes">
      {sorted.map((node) => (
        <NodeCard key={node.name} cluster={key} node={node} />
      ))}
    </ul>
  )
}
