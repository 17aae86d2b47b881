import { Link } from '@tanstack/react-router'
import { FileText, History } from 'lucide-react'
import { lazy, Suspense } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { ErrorBoundary } from '../../components/status/ErrorBoundary.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasWholeClusters, useIsScopedUser } from '../auth/store.ts'
import { DEMO_KEY } from '../clusters/api.ts'
import { useClusterStatuses } from '../clusters/useClusterStatuses.ts'
import { BackupCoveragePanel } from './BackupCoveragePanel.tsx'
import { ClusterMapPanel } from './ClusterMapPanel.tsx'
import { KeyFigures } from './figures/KeyFigures.tsx'
import { HealthPanel } from './health/HealthPanel.tsx'
import { NodesPanel } from './NodesPanel.tsx'
import { isSingleNode } from './panelProps.ts'
import { StoragePanel } from './StoragePanel.tsx'
import { TopConsumersPanel } from './TopConsumersPanel.tsx'
import './overview.css'

const PowerNow = lazy(() => import('../power/PowerNow.tsx'))
const RunningNow = lazy(() => import('./now/RunningNow.tsx'))
const TryItPanel = lazy(() => import('../demo/TryItPanel.tsx'))

export default function OverviewPage({ cluster }: PageProps) {
  return <Overview key={cluster} scope={cluster} />
}

function Overview({ scope }: { readonly scope: string }) {
  const clusters = useClusterStatuses(scope)
  const hasWholeClusters = useHasWholeClusters()
  const isScoped = useIsScopedUser()
  const [first] = clusters
  const single = clusters.length === 1 ? first : undefined
  return (
    <Page
      title="Overview"
      status={<span className="dim">{scope === '' ? 'All clusters' : first?.name}</span>}
      actions={
        hasWholeClusters && (
          <>
            {!isScoped && (
              <Link className="btn btn-bare" to="/report">
                <FileText size={14} /> Weekly report
              </Link>
            )}
            {single && (
              <Link className="btn btn-bare" to={buildPath('c', single.key, 'past')}>
                <History size={14} /> {isSingleNode(clusters) ? 'History' : 'Cluster history'}
              </Link>
            )}
          </>
        )
      }
    >
      {clusters.some(({ key }) => key === DEMO_KEY) && (
        <ErrorBoundary name="Try it">
          <Suspense>
            <TryItPanel cluster={DEMO_KEY} />
          </Suspense>
        </ErrorBoundary>
      )}
      <ErrorBoundary name="The current activity">
        <Suspense>
          {clusters.map(({ key }) => (
            <PowerNow key={key} cluster={key} />
          ))}
          <RunningNow />
        </Suspense>
      </ErrorBoundary>
      <div className="overview" data-several-clusters={clusters.length > 1}>
        <KeyFigures scope={scope} clusters={clusters} />
        <HealthPanel scope={scope} clusters={clusters} />
        <NodesPanel scope={scope} clusters={clusters} />
        <TopConsumersPanel clusters={clusters} />
        <BackupCoveragePanel scope={scope} clusters={clusters} />
        <StoragePanel scope={scope} clusters={clusters} />
        <ClusterMapPanel scope={scope} clusters={clusters} />
      </div>
    </Page>
  )
}
