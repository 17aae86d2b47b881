import { useDeferredValue } from 'react'
import { useCluster } from '../../clusters/store.ts'
import { Loading } from '../../../components/Notice.tsx'
import { HealthSummary } from './HealthSummary.tsx'
import { GlobeView } from './GlobeView.tsx'
import './globe.css'

export default function GlobePanel() {
  const cluster = useDeferredValue(useCluster((whole) => whole))
  if (!cluster) {
    return <Loading subject="the cluster" lines={8} />
  }
  return (
    <div className="globe">
      <HealthSummary />
      <GlobeView cluster={cluster} />
      <p className="globe-legend" aria-hidden="true">
        <span>
          <i data-what="guest" />
          guest, larger is busier
        </span>
        <span>
          <i data-what="cpu" />
          node CPU
        </span>
        <span>
          <i data-what="memory" />
          node memory
        </span>
      </p>
    </div>
  )
}
