import { Notice } from '../../components/Notice.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { Alert } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { BACKUP_SERVER_CLUSTER, targetHref } from '../../lib/paths.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { AlertControls } from './AlertControls.tsx'
import { getAlerts } from './api.ts'
import { ElapsedTime } from './ElapsedTime.tsx'
import { ListBySeverity } from './ListBySeverity.tsx'
import { ProblemRow } from './ProblemRow.tsx'
import { TruncationNote } from './TruncationNote.tsx'

interface Props {
  readonly cluster: string
  /** Alerts that are already shown as an open incident. */
  readonly hiddenIds: ReadonlySet<string>
}

const useActiveAlerts = (cluster: string) =>
  useLiveQuery({
    queryKey: ['alerts', cluster],
    queryFn: () => getAlerts(cluster),
    cluster,
    refreshOn: ['alert.'],
  })

export function AlertList({ cluster, hiddenIds }: Props) {
  const alerts = useActiveAlerts(cluster)
  return (
    <Panel title="Alerts">
      <QueryBoundary subject="alerts" query={alerts} lines={2}>
        {(page) => (
          <>
            <TruncationNote cluster={cluster} page={page} counter="alertCount" />
            {page.trouble !== null && (
              <Notice title="Alerting is unavailable" tone="bad">
                <p>{page.trouble}</p>
              </Notice>
            )}
            <RootAlerts scope={cluster} alerts={page.items.filter(({ id }) => !hiddenIds.has(id))} />
          </>
        )}
      </QueryBoundary>
    </Panel>
  )
}

/** The alerts of backup servers, which belong to no cluster. Renders nothing if there are none. */
export function BackupServerAlerts() {
  const alerts = useActiveAlerts(BACKUP_SERVER_CLUSTER)
  if (!alerts.isError && !alerts.data?.items.length) {
    return null
  }
  return (
    <Panel title="Backup server alerts">
      <QueryBoundary subject="backup server alerts" query={alerts} lines={2}>
        {({ items }) => <RootAlerts scope={BACKUP_SERVER_CLUSTER} alerts={items} />}
      </QueryBoundary>
    </Panel>
  )
}

/** Alerts that another alert caused are counted in its row. */
function RootAlerts({ scope, alerts }: { readonly scope: string; readonly alerts: readonly Alert[] }) {
  const roots = alerts.filter(({ cause }) => cause === null)
  if (roots.length === 0) {
    return <p className="dim">No other alerts</p>
  }
  return (
    <ListBySeverity
      items={roots}
      noun="alerts"
      renderRow={(alert) => {
        const relatedCount = alerts.filter(({ cause }) => cause === alert.id).length
        return (
          <ProblemRow
            key={alert.id}
            scope={scope}
            cluster={alert.cluster}
            severity={alert.severity}
            summary={alert.summary}
            href={targetHref(alert.cluster, alert.target)}
            evidence={alert.why}
            meta={
              <>
                Active for <ElapsedTime since={alert.raisedAt} />
                {relatedCount > 0 && ` · ${formatCount(relatedCount, 'related alert')}`}
              </>
            }
          >
            <AlertControls collection="alerts" item={alert} />
          </ProblemRow>
        )
      }}
    />
  )
}
