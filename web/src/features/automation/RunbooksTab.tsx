import { useShallow } from 'zustand/react/shallow'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'
import { CustomRunbooks } from '../custom-runbooks/CustomRunbooks.tsx'
import { RunbookDrafts } from '../custom-runbooks/RunbookDrafts.tsx'
import { AutonomyStatus } from '../problems/AutonomyStatus.tsx'
import { useClusterLabel } from '../problems/useClusterLabel.ts'
import { RunbookRow } from './RunbookRow.tsx'
import { useRunbooks } from './useRunbooks.ts'

export default function RunbooksTab({ cluster }: PageProps) {
  const isAdmin = useHasRole('admin')
  const isOperator = useHasRole('operator')
  const keys = useClusterStore(
    useShallow(({ clusters }) => (cluster === '' ? Object.keys(clusters).sort() : [cluster])),
  )
  return (
    <>
      <div className="dim">
        <AutonomyStatus cluster={cluster} />
      </div>
      {isAdmin && <RunbookDrafts cluster={cluster} incident={null} />}
      {isOperator && <CustomRunbooks />}
      {keys.map((key) => (
        <ClusterRunbooks key={key} scope={cluster} cluster={key} />
      ))}
    </>
  )
}

function ClusterRunbooks({ scope, cluster }: { readonly scope: string; readonly cluster: string }) {
  const runbooks = useRunbooks(cluster)
  const clusterLabel = useClusterLabel(scope, cluster)
  return (
    <Panel
      title={clusterLabel ? `Runbooks in ${clusterLabel}` : 'Runbooks'}
      link={{ label: 'View problems', to: scopedPath(cluster, 'problems') }}
    >
      <QueryBoundary subject="runbooks" query={runbooks} lines={8}>
        {(items) => (
          <ul>
            {items.map((runbook) => (
              <RunbookRow key={runbook.name} cluster={cluster} runbook={runbook} />
            ))}
          </ul>
        )}
      </QueryBoundary>
    </Panel>
  )
}
