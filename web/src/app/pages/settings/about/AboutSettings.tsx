import { useQuery } from '@tanstack/react-query'
import { useShallow } from 'zustand/react/shallow'
import { DescriptionList } from '../../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../../components/status/statusAppearance.ts'
import { useIsScopedUser } from '../../../../features/auth/store.ts'
import { useClusterStore } from '../../../../features/clusters/store.ts'
import { getServerHealth } from '../../../../lib/api/serverHealth.ts'
import { capitalize, formatBytes, formatMilliseconds, formatTime } from '../../../../lib/format.ts'

export default function AboutSettings() {
  // The health report and the API usage cover the whole server.
  const isScoped = useIsScopedUser()
  return (
    <>
      {!isScoped && <ServerPanels />}
      <Panel title="Version">
        <p>Jarvis {String(import.meta.env.VITE_VERSION)}</p>
      </Panel>
    </>
  )
}

function ServerPanels() {
  const health = useQuery({ queryKey: ['serverHealthReport'], queryFn: () => getServerHealth() })
  const clusterKeys = useClusterStore(useShallow(({ clusters }) => Object.keys(clusters).sort()))
  return (
    <>
      <Panel title="Server health">
        <QueryBoundary subject="health checks" query={health}>
          {(report) => (
            <>
              <ul className="rows" aria-label="Checks">
                {report.checks.map((check) => (
                  <li key={check.name}>
                    <div className="row-main">
                      <b>
                        <StatusIcon {...statusAppearance(check.status)} label={check.status} />{' '}
                        {capitalize(check.name)}
                      </b>
                      <span className="row-description">{check.description ?? check.status}</span>
                    </div>
                    <span className="mono dim">{formatMilliseconds(check.milliseconds)}</span>
                  </li>
                ))}
              </ul>
              <div className="inline">
                <button
                  type="button"
                  className="btn"
                  disabled={health.isFetching}
                  onClick={() => void health.refetch()}
                >
                  {health.isFetching ? 'Checking…' : 'Run checks'}
                </button>
                <span className="dim">Last checked at {formatTime(report.checkedAt)}</span>
              </div>
            </>
          )}
        </QueryBoundary>
      </Panel>
      <Panel title="Proxmox API usage">
        <p className="dim">Polling requests during the last minute.</p>
        <div className="panel-grid">
          {clusterKeys.map((key) => (
            <ApiUsage key={key} cluster={key} />
          ))}
        </div>
        {clusterKeys.length === 0 && <EmptyState title="No clusters" />}
      </Panel>
    </>
  )
}

function ApiUsage({ cluster }: { cluster: string }) {
  const header = useClusterStore(({ clusters }) => clusters[cluster]?.header ?? null)
  const usage = header?.observer
  return (
    <div className="settings-facts">
      <h3>{header?.name ?? cluster}</h3>
      <DescriptionList
        rows={[
          ['Requests', usage ? `${Math.round(usage.callsPerMinute)}/min` : null],
          ['Received', usage ? `${formatBytes(usage.bytesPerMinute)}/min` : null],
          [
            'Response time',
            usage?.answerMilliseconds == null ? null : formatMilliseconds(usage.answerMilliseconds),
          ],
          ['Polling interval', header ? `${header.cadenceSeconds} s` : null],
          ['Proxmox VE', header?.version ?? null],
        ]}
      />
    </div>
  )
}
