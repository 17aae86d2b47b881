import { useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { useScopedClusters } from '../../clusters/useScopedClusters.ts'
import type { ProvisioningDialog } from '../store.ts'
import { CreateContainerForm } from './CreateContainerForm.tsx'
import { CreateVmForm } from './CreateVmForm.tsx'
import { DownloadForm } from './DownloadForm.tsx'
import { UploadIsoForm } from './UploadIsoForm.tsx'

const kinds = {
  createContainer: { title: 'Create container', Content: CreateContainerForm },
  createVm: { title: 'Create VM', Content: CreateVmForm },
  download: { title: 'Download a template or image', Content: DownloadForm },
  uploadIso: { title: 'Upload an ISO image', Content: UploadIsoForm },
} as const

interface Props {
  readonly dialog: ProvisioningDialog
  readonly onClose: () => void
}

/** Opened from "All clusters", the dialog also asks for the cluster. */
export function ProvisioningActionDialog({ dialog, onClose }: Props) {
  const clusters = useScopedClusters(dialog.cluster)
  const [cluster, setCluster] = useState(dialog.cluster || (clusters[0]?.key ?? ''))
  const { title, Content } = kinds[dialog.kind]
  return (
    <TitledDialog title={title} wide onClose={onClose}>
      {clusters.length > 1 && (
        <div className="action-sections">
          <Select
            label="Cluster"
            value={cluster}
            options={clusters.map(({ key, header }) => [key, header.name] as const)}
            onChange={setCluster}
          />
        </div>
      )}
      <Content
        key={cluster}
        cluster={cluster}
        node={dialog.node}
        storage={dialog.storage}
        volume={dialog.volume}
        onClose={onClose}
      />
    </TitledDialog>
  )
}
