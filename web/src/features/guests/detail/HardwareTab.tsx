import { ChevronDown } from 'lucide-react'
import type { ReactNode } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { PendingConfigEntry } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { useDeniedActions } from '../../actions/permissions/useDeniedActions.ts'
import { startAction } from '../../actions/runs/startAction.ts'
import type { ResourceAction } from '../../actions/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { getGuestConfig } from '../api.ts'
import type { GuestProps } from './guestProps.ts'
import { type HardwareRow, isPending, toHardwareRows, withUnsetSettings } from './hardware.ts'
import { getAddActions, getRevertAction, getRowActions } from './hardwareActions.ts'
import { useGuestQuery } from './useGuestQuery.ts'
import './hardware-tab.css'

export function HardwareTab({ cluster, guest }: GuestProps) {
  const config = useGuestQuery('guestConfig', cluster, guest.vmid, getGuestConfig)
  return (
    <QueryBoundary query={config} subject="the configuration" lines={10}>
      {({ entries }) => <Configuration cluster={cluster} guest={guest} entries={entries} />}
    </QueryBoundary>
  )
}

/** Returns a filter that leaves out the actions which the user or the API token may not run. */
function useAllowedActions({ cluster, guest }: GuestProps) {
  const canEdit = useHasRole('operator') && !guest.template && !guest.missing
  const denied = useDeniedActions(cluster, canEdit ? guest.vmid : null)
  return (actions: readonly ResourceAction[]) =>
    actions.filter((action) => canEdit && !denied.some(({ tool }) => tool === action.tool))
}

function Configuration({
  cluster,
  guest,
  entries,
}: GuestProps & { readonly entries: readonly PendingConfigEntry[] }) {
  const getAllowed = useAllowedActions({ cluster, guest })
  const blockedReason = useActionsBlocked()
  const rows = toHardwareRows(withUnsetSettings(entries, guest.type))
  const pendingCount = entries.filter(isPending).length
  const rawLines = entries.filter(({ value }) => value !== null).map(({ key, value }) => `${key}: ${value}`)
  const renderButtons = (actions: readonly ResourceAction[], subject: string) =>
    getAllowed(actions).map((action) => (
      <button
        key={action.label}
        type="button"
        className="btn btn-small"
        aria-label={`${action.label} ${subject}`}
        disabled={blockedReason !== null}
        title={blockedReason ?? undefined}
        onClick={() => startAction(action)}
      >
        {action.label}
      </button>
    ))
  const renderRows = (section: HardwareRow['section']) => (
    <SettingList
      rows={rows.filter((row) => row.section === section)}
      renderButtons={({ entry, label }) => renderButtons(getRowActions(cluster, guest, entry), label)}
    />
  )
  const addItems = getAllowed(getAddActions(cluster, guest)).map((action) => ({
    label: action.label,
    disabledReason: blockedReason ?? undefined,
    onSelect: () => startAction(action),
  }))
  const addMenu = addItems.length > 0 && (
    <Menu
      label="Add hardware"
      trigger={
        <>
          Add <ChevronDown size={14} />
        </>
      }
      items={addItems}
    />
  )
  return (
    <>
      {pendingCount > 0 && (
        <div className="inline">
          <p className="text-warn">
            {formatCount(pendingCount, 'pending change')} will take effect at the next start.
          </p>
          {renderButtons([getRevertAction(cluster, guest)], 'pending changes')}
        </div>
      )}
      <div className="panel-grid">
        <Panel title="Hardware" actions={addMenu}>
          {renderRows('hardware')}
        </Panel>
        <Panel title="Options">{renderRows('options')}</Panel>
      </div>
      <details className="guest-raw-config">
        <summary>Raw configuration</summary>
        <pre className="mono">{rawLines.join('\n')}</pre>
      </details>
    </>
  )
}

interface SettingListProps {
  readonly rows: readonly HardwareRow[]
  readonly renderButtons: (row: HardwareRow) => ReactNode
}

function SettingList({ rows, renderButtons }: SettingListProps) {
  return (
    <dl className="guest-settings">
      {rows.map((row) => (
        <div key={row.key}>
          <dt>{row.label}</dt>
          <dd className="hardware-value">
            <div>
              {row.value ?? <span className="dim">{row.unsetText}</span>}
              {row.pending !== null && (
                <div className="text-warn">
                  <Badge tone="warn">Pending</Badge> {row.pending}
                </div>
              )}
            </div>
            <div className="hardware-buttons">{renderButtons(row)}</div>
          </dd>
        </div>
      ))}
    </dl>
  )
}
