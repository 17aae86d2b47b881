import { useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import type { Cluster } from '../clusters/clusterState.ts'
import { useClusterStore } from '../clusters/store.ts'

interface Props {
  readonly cluster: string
  /** A monitoring target such as `guest/104`, or empty. */
  readonly value: string
  /** The label of the empty choice. Without it, a target is required. */
  readonly emptyLabel?: string
  /** Offers only targets that start with this text. */
  readonly prefix?: string
  readonly onChange: (target: string) => void
}

function listTargets(cluster: Cluster | undefined): readonly (readonly [string, string])[] {
  if (!cluster) {
    return []
  }
  const guests = [...cluster.guests.values()].sort((left, right) => left.vmid - right.vmid)
  return [
    ...[...cluster.nodes.keys()].map((name) => [`node/${name}`, `Node ${name}`] as const),
    ...guests.map(({ vmid, name }) => [`guest/${vmid}`, `${name} (${vmid})`] as const),
    ...[...cluster.storages.keys()].map((id) => [`storage/${id}`, `Storage ${id}`] as const),
  ]
}

/** Picks a node, guest or storage. The choices are read once, so key the component by cluster. */
export function TargetSelect({ cluster, value, emptyLabel, prefix = '', onChange }: Props) {
  const [targets] = useState(() => listTargets(useClusterStore.getState().clusters[cluster]))
  const options = targets.filter(([target]) => target.startsWith(prefix))
  if (emptyLabel === undefined) {
    return (
      <Select
        label="Target"
        value={value}
        options={options}
        placeholder="Select a target"
        required
        onChange={onChange}
      />
    )
  }
  return <Select label="Target" value={value} options={[['', emptyLabel], ...options]} onChange={onChange} />
}
