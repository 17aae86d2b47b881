import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { ReferenceList, useReferences } from '../../../components/overlays/ReferenceList.tsx'
import { RemovalList } from '../../../components/overlays/RemovalList.tsx'
import { ConfirmDialog, TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { ClusterListing, RemovalOption } from '../../../contract/rest.gen.ts'
import { ConfirmIdentityForm, needsReauthentication } from '../../auth/ConfirmIdentityForm.tsx'
import { deleteCluster, getClusterRemoval } from '../api.ts'

interface Props {
  readonly cluster: ClusterListing
  readonly onDone: () => void
  readonly onClose: () => void
}

export function RemoveClusterDialog({ cluster, onDone, onClose }: Props) {
  const [alsoDelete, setAlsoDelete] = useState<readonly string[]>([])
  const remove = useMutation({
    mutationFn: () => deleteCluster(cluster.key, alsoDelete),
    onSuccess: () => onDone(),
  })
  const removal = useQuery({
    queryKey: ['clusterRemoval', cluster.key],
    queryFn: () => getClusterRemoval(cluster.key),
    enabled: !remove.isPending && !remove.isSuccess,
  })
  const references = useReferences({ kind: 'cluster', id: cluster.key })
  const select = (id: string, checked: boolean) =>
    setAlsoDelete(checked ? [...alsoDelete, id] : alsoDelete.filter((other) => other !== id))
  const getDescriptions = (options: readonly RemovalOption[], selected: boolean) =>
    options.filter(({ id }) => alsoDelete.includes(id) === selected).map((option) => option.description)
  const title = `Remove ${cluster.name}?`
  if (remove.error && needsReauthentication(remove.error)) {
    return (
      <TitledDialog title={title} onClose={onClose}>
        <ConfirmIdentityForm
          purpose="delete the selected data with the cluster"
          onConfirmed={() => remove.mutate()}
          onCancel={remove.reset}
        />
      </TitledDialog>
    )
  }
  return (
    <ConfirmDialog
      title={title}
      confirmLabel="Remove cluster"
      disabled={!removal.data || references.isLoading}
      busy={remove.isPending}
      error={remove.error}
      onConfirm={() => remove.mutate()}
      onClose={onClose}
    >
      <p>
        Jarvis stops monitoring the cluster. Nothing changes in Proxmox VE. To remove the SSH account from the
        nodes, turn off SSH first.
      </p>
      <QueryBoundary subject="the cluster’s data" query={removal}>
        {({ deleted, optional, kept }) => (
          <>
            <RemovalList title="Will be deleted" items={[...deleted, ...getDescriptions(optional, true)]} />
            <RemovalList title="Will be kept" items={[...getDescriptions(optional, false), ...kept]} />
            <ReferenceList query={references} />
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
    </ConfirmDialog>
  )
}
