import { Badge } from '../../../components/Badge.tsx'
import { Panel } from '../../../components/Panel.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { getGuestConfig } from '../api.ts'
import type { GuestProps } from './guestProps.ts'
import { type HardwareRow, isPending, toHardwareRows } from './hardware.ts'
import { useGuestQuery } from './useGuestQuery.ts'

export function HardwareTab({ cluster, guest }: GuestProps) {
  const config = useGuestQuery('guestConfig', cluster, guest.vmid, getGuestConfig)
  return (
    <QueryBoundary query={config} subject="the configuration" lines={10}>
      {({ entries }) => <Configuration entries={entries} />}
    </QueryBoundary>
  )
}

function Configuration({ entries }: { readonly entries: readonly PendingConfigEntry[] }) {
  const rows = toHardwareRows(entries)
  const pendingCount = entries.filter(isPending).length
  const rawLines = entries.filter(({ value }) => value !== null).map(({ key, value }) => `${key}: ${value}`)
  return (
    <>
      {pendingCount > 0 && (
        <p className="text-warn">
          {formatCount(pendingCount, 'pending change')} will take effect at the next start.
        </p>
      )}
      <div className="panel-grid">
        <SettingsPanel title="Hardware" rows={rows.filter(({ section }) => section === 'hardware')} />
        <SettingsPanel title="Options" rows={rows.filter(({ section }) => section === 'options')} />
      </div>
      <details className="guest-raw-config">
        <summary>Raw configuration</summary>
        <pre className="mono">{rawLines.join('\n')}</pre>
      </details>
    </>
  )
}

function SettingsPanel({ title, rows }: { readonly title: string; readonly rows: readonly HardwareRow[] }) {
  return (
    <Panel title={title}>
      {rows.length === 0 ? (
        <p className="dim">No settings</p>
      ) : (
        <dl className="guest-settings">
          {rows.map(({ key, label, value, pending }) => (
            <div key={key}>
              <dt>{label}</dt>
              <dd>
                {value ?? <span className="dim">Not set</span>}
                {pending !== null && (
                  <div className="text-warn">
                    <Badge tone="warn">Pending</Badge> {pending}
                  </div>
                )}
              </dd>
            </div>
          ))}
        </dl>
      )}
    </Panel>
  )
}
