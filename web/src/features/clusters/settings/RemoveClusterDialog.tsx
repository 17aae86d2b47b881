import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/Checkbox.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { RemoveDialog } from '../../../components/RemoveDialog.tsx'
import type { ClusterListing, RemovalOption } from '../../../contract/rest.gen.ts'
import { deleteCluster, getClusterRemoval } from '../api.ts'
import './remove-cluster.css'

interface Props {
  readonly cluster: ClusterListing
  readonly onDone: () => void
  readonly onClose: () => void
}

function DataList({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  return (
    <div className="removal-list">
      <strong>{title}</strong>
      <ul aria-label={title}>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </div>
  )
}

export function RemoveClusterDialog({ cluster, onDone, onClose }: Props) {
  const removal = useQuery({
    queryKey: ['clusterRemoval', cluster.key],
    queryFn: () => getClusterRemoval(cluster.key),
  })
  const [alsoDelete, setAlsoDelete] = useState<readonly string[]>([])
  const select = (id: string, checked: boolean) =>
    setAlsoDelete(checked ? [...alsoDelete, id] : alsoDelete.filter((other) => other !== id))
  const getDescriptions = (options: readonly RemovalOption[], selected: boolean) =>
    options.filter(({ id }) => alsoDelete.includes(id) === selected).map((option) => option.description)
  return (
    <RemoveDialog
      title={`Remove ${cluster.name}?`}
      confirmLabel="Remove cluster"
      disabled={!removal.data}
      remove={() => deleteCluster(cluster.key, alsoDelete)}
      onDone={onDone}
      onClose={onClose}
    >
      <p>
        Jarvis stops monitoring the cluster. Nothing changes in Proxmox VE. To remove the SSH account from the
        nodes, turn off SSH first.
      </p>
      <QueryBoundary subject="the cluster’s data" query={removal}>
        {({ deleted, optional, kept }) => (
          <>
            <DataList title="Will be deleted" items={[...deleted, ...getDescriptions(optional, true)]} />
            <DataList title="Will be kept" items={[...getDescriptions(optional, false), ...kept]} />
            {optional.map(({ id, description }) => (
              <Checkbox
                key={id}
                label={`Also delete: ${description}`}
                checked={alsoDelete.includes(id)}
                onChange={(checked) => select(id, checked)}
              />
            ))}
          </>
        )}
      </QueryBoundary>
    </RemoveDialog>
  )
}
