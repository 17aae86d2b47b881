import { Link } from '@tanstack/react-router'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { MonitoredCluster } from '../../contract/rest.gen.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { monitorStatusQuery } from './api.ts'
import { AUTONOMY_LEVELS } from './autonomyLevels.ts'
import { useClusterLabel } from './useClusterLabel.ts'

/** Shows each cluster's autonomy level and anything that prevents fixes. */
export function AutonomyStatus({ cluster }: { readonly cluster: string }) {
  return useIsScopedUser() ? null : <UnscopedStatus cluster={cluster} />
}

function UnscopedStatus({ cluster }: { readonly cluster: string }) {
  const { data: status } = useLiveQuery({
    ...monitorStatusQuery,
    cluster,
    refreshOn: ['monitor.'],
  })
  if (!status) {
    return null
  }
  const warning =
    status.error ?? (status.stopped ? 'The kill switch is on: automatic fixes are paused.' : null)
  return (
    <div className="inline">
      {status.clusters
        .filter((monitored) => cluster === '' || monitored.cluster === cluster)
        .map((monitored) => (
          <ClusterAutonomy key={monitored.cluster} scope={cluster} monitored={monitored} />
        ))}
      {warning !== null && (
        <span>
          <StatusIcon shape="triangle" tone="warn" /> {warning}
        </span>
      )}
    </div>
  )
}

function ClusterAutonomy({
  scope,
  monitored,
}: {
  readonly scope: string
  readonly monitored: MonitoredCluster
}) {
  const clusterLabel = useClusterLabel(scope, monitored.cluster)
  const level = AUTONOMY_LEVELS[monitored.level]
  return (
    <>
      <Link className="card-link" to="/settings/monitoring" title={level?.description}>
        {clusterLabel ? `Automatic fixes in ${clusterLabel}` : 'Automatic fixes'}: {level?.name}
      </Link>
      {monitored.mayAct === false && <span>Monitor only: the API token cannot apply fixes.</span>}
    </>
  )
}
