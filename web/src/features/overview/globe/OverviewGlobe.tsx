import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { GlobeLegend, GlobeView } from './GlobeView.tsx'

export default function OverviewGlobe({ clusters }: { readonly clusters: readonly ClusterStatus[] }) {
  return (
    <GlobeView clusters={clusters}>
      <GlobeLegend />
    </GlobeView>
  )
}
