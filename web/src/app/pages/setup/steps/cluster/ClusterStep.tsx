import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import type { ClusterListing } from '../../../../../contract/rest.gen.ts'
import { useDraft } from '../../../../../features/auth/useDraft.ts'
import { canStartDemo, getClusters, isDemo } from '../../../../../features/clusters/api.ts'
import { ConnectCluster } from '../../../../../features/clusters/connect/ConnectCluster.tsx'
import { DemoClusterForm } from '../../../../../features/clusters/connect/DemoClusterForm.tsx'
import { selectCluster } from '../../../../../features/clusters/store.ts'
import { navigate } from '../../../../../lib/routing/navigation.ts'
import { scopedPath } from '../../../../../lib/routing/paths.ts'
import { OptionButton } from '../../OptionButton.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

export default function ClusterStep({ onDone, onBack }: StepProps) {
  const query = useQuery({ queryKey: ['clusters'], queryFn: getClusters })
  const [form, setForm] = useDraft<'connect' | 'demo' | null>('setup cluster', null)
  const closeForm = () => setForm(null)
  const realClusters = query.data?.filter((listing) => !isDemo(listing)) ?? []
  const hasRealClusters = realClusters.length > 0
  const onAdded = (listing: ClusterListing) => {
    selectCluster(listing.key)
    void query.refetch()
    if (isDemo(listing) && !hasRealClusters) {
      navigate(scopedPath(listing.key, 'overview'))
    } else {
      onDone()
    }
  }

  if (form === 'connect') {
    return <ConnectCluster onAdded={onAdded} onBack={closeForm} />
  }
  if (form === 'demo') {
    return <DemoClusterForm onAdded={onAdded} onBack={closeForm} />
  }
  const description = 'You can add clusters later under Settings → Clusters.'
  return (
    <QueryBoundary subject="clusters" query={query}>
      {(listings) => (
        <div className="stack">
          {listings.length === 0 && <p>Choose a cluster to monitor.</p>}
          {listings.length > 0 && (
            <>
              <p>Jarvis is monitoring {listings.map(({ name }) => name).join(', ')}.</p>
              <OptionButton
                title={hasRealClusters ? 'Keep current' : 'Keep the demo'}
                description={description}
                onClick={onDone}
              />
            </>
          )}
          <OptionButton
            title={hasRealClusters ? 'Connect another cluster' : 'Connect a Proxmox VE cluster'}
            description="You need a node's address and root access to create an API token. Takes about two minutes."
            onClick={() => setForm('connect')}
          />
          {canStartDemo(listings) && (
            <OptionButton
              title="Start a demo"
              description="A simulated cluster with realistic guests, load and a few problems."
              onClick={() => setForm('demo')}
            />
          )}
          <StepButtons onBack={onBack} />
        </div>
      )}
    </QueryBoundary>
  )
}
