import { getClusters, isDemo, canStartDemo } from '../../../clusters/api.ts'
import type { ClusterListing } from '../../../../contract/rest.gen.ts'
import { useAnswer } from '../../../../hooks/useAnswer.ts'
import { ConnectCluster } from '../../connect/ConnectCluster.tsx'
import { DemoClusterForm } from '../../connect/DemoClusterForm.tsx'
import { selectCluster } from '../../../clusters/store.ts'
import { useDraft } from '../../../auth/useDraft.ts'
import { Loading } from '../../../../components/Notice.tsx'
import { ErrorMessage } from '../../../../components/ErrorMessage.tsx'
import type { StepProps } from '../../step.ts'
import { OptionButton } from '../../OptionButton.tsx'

type Chosen = 'choose' | 'connect' | 'demo'

export default function ClusterStep({ onDone, onBack }: StepProps) {
  const { value: listings, refusal, reload } = useAnswer('clusters', getClusters)
  const [way, setWay] = useDraft<Chosen>('setup cluster', 'choose')
  const choose = () => setWay('choose')
  const added = ({ key }: ClusterListing) => {
    selectCluster(key)
    reload()
    onDone()
  }

  if (way === 'connect') {
    return <ConnectCluster onAdded={added} onBack={choose} />
  }
  if (way === 'demo') {
    return <DemoClusterForm onAdded={added} onBack={choose} />
  }
  if (!listings) {
    return refusal ? <ErrorMessage error={refusal} /> : <Loading subject="the clusters" />
  }
  const real = listings.filter((listing) => !isDemo(listing))
  return (
    <div className="ways">
      <p>
        {listings.length > 0 &&
          real.length === 0 &&
          'A simulated home lab is running, so that there is something to look at.'}
        {real.length > 0 && `Jarvis is watching ${real.map((listing) => listing.name).join(', ')}.`}
        {listings.length === 0 && 'What shall Jarvis watch?'}
      </p>
      {listings.length > 0 && (
        <OptionButton
          title={real.length > 0 ? 'Keep it so' : 'Keep the simulated home lab'}
          words="Nothing changes; clusters can be added in the settings at any time."
          onChoose={onDone}
        />
      )}
      <OptionButton
        title={real.length > 0 ? 'Connect another cluster' : 'Connect a real cluster'}
        words="By its address and an API token that may look but not touch. Takes about two minutes."
        onChoose={() => setWay('connect')}
      />
      {canStartDemo(listings) && (
        <OptionButton
          title="Start a demo"
          words="A simulated cluster with believable guests, load and small problems."
          onChoose={() => setWay('demo')}
        />
      )}
      <div className="form-buttons">
        {onBack && (
          <button type="button" className="btn btn-bare" onClick={onBack}>
            Back
          </button>
        )}
      </div>
    </div>
  )
}
