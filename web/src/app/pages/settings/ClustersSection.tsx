import { RemovedClusterBackups } from '../../../features/backups/hostConfig/RemovedClusterBackups.tsx'
import ClusterSettings from '../../../features/clusters/settings/ClusterSettings.tsx'

export default function ClustersSection() {
  return (
    <>
      <ClusterSettings />
      <RemovedClusterBackups />
    </>
  )
}
