import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { IntegrationRow, type TestResult } from '../../components/IntegrationRow.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { UpsConnection } from '../../contract/rest.gen.ts'
import { removeUps, testUps, UPS_QUERY_KEY, upsConnectionsQuery, useUpsList } from './api.ts'
import { UpsDialog } from './UpsDialog.tsx'
import { UpsHistoryCharts } from './UpsHistoryCharts.tsx'
import { UpsCard } from './UpsPanel.tsx'
import { describeTest, listWarnings, UPS_STATES } from './upsDisplay.ts'

async function runTest({ host, port, upsName }: UpsConnection): Promise<TestResult> {
  const result = await testUps({ host, port, upsName })
  const isHealthy = result.status?.state === 'online' && listWarnings(result.status).length === 0
  return { text: describeTest(result), hasWarnings: !isHealthy }
}

export default function UpsSettings() {
  const client = useQueryClient()
  const connections = useQuery(upsConnectionsQuery)
  const statuses = useUpsList()
  const [editing, setEditing] = useState<UpsConnection | 'new' | null>(null)
  const [removing, setRemoving] = useState<UpsConnection | null>(null)
  const refresh = () => void client.invalidateQueries({ queryKey: UPS_QUERY_KEY })
  const addButton = (className: string) => (
    <button type="button" className={className} onClick={() => setEditing('new')}>
      Add UPS
    </button>
  )
  const renderRow = (connection: UpsConnection) => {
    const status = statuses.data?.items.find(({ key }) => key === connection.key)
    const { label, icon } = UPS_STATES[status?.state ?? 'unknown']
    return (
      <IntegrationRow
        key={connection.key}
        name={connection.name}
        icon={{ ...icon, label }}
        tag={null}
        description={`${connection.upsName} on ${connection.host}, port ${connection.port}`}
        lastError={status?.error ?? null}
        busyLabel="Testing…"
        onTest={() => runTest(connection)}
        onEdit={() => setEditing(connection)}
        onRemove={() => setRemoving(connection)}
        onTested={refresh}
      />
    )
  }
  return (
    <>
      <Panel
        title="UPS connections"
        actions={Boolean(connections.data?.items.length) && addButton('btn btn-small')}
      >
        <QueryBoundary subject="the UPS connections" query={connections}>
          {({ items }) =>
            items.length === 0 ? (
              <EmptyState title="No NUT server connected" action={addButton('btn btn-strong')}>
                Jarvis reads a UPS through Network UPS Tools (NUT), and notices a power cut within seconds.
              </EmptyState>
            ) : (
              <ul className="rows" aria-label="UPS connections">
                {items.map(renderRow)}
              </ul>
            )
          }
        </QueryBoundary>
      </Panel>
      {statuses.data?.items.map((ups) => (
        <UpsCard key={ups.key} ups={ups} isCurrent={!statuses.isError}>
          <Details title="History">
            <UpsHistoryCharts ups={ups} />
          </Details>
        </UpsCard>
      ))}
      {editing && (
        <UpsDialog saved={editing === 'new' ? undefined : editing} onClose={() => setEditing(null)} />
      )}
      {removing && (
        <RemoveDialog
          title={`Remove ${removing.name}?`}
          confirmLabel="Remove UPS"
          target={{ kind: 'ups', id: removing.key }}
          version={removing.version}
          remove={(version) => removeUps(removing.key, version)}
          onDone={() => {
            setRemoving(null)
            refresh()
          }}
          onClose={() => setRemoving(null)}
        >
          <p>Jarvis will no longer notice a power cut on this UPS, and deletes its history.</p>
        </RemoveDialog>
      )}
    </>
  )
}
