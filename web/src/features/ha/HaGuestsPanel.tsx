import { useMemo } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { HaGuestView, HaOverview } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { ProxmoxLink } from '../clusters/resources/ProxmoxLink.tsx'
import { HaBadge } from './badges.tsx'
import { GuestLink } from './GuestLink.tsx'
import { PickGuestButton } from './PickGuestButton.tsx'
import { getRemoveFromHaRequest } from './requests.ts'

const getColumns = (cluster: string): readonly Column<HaGuestView>[] => [
  {
    id: 'guest',
    header: 'Guest',
    rowHeader: true,
    wrap: true,
    value: ({ name }) => name,
    cell: (guest) => <GuestLink cluster={cluster} guest={guest} />,
  },
  {
    id: 'state',
    header: 'State',
    width: 96,
    value: ({ state }) => state,
    cell: (guest) => <HaBadge guest={guest} />,
  },
  {
    id: 'requested',
    header: 'Requested',
    width: 110,
    hideBelow: 'md',
    value: ({ requestedState }) => capitalize(requestedState),
  },
  { id: 'node', header: 'Node', width: 130, hideBelow: 'sm', value: ({ node }) => node },
  {
    id: 'placement',
    header: 'Placement',
    wrap: true,
    hideBelow: 'sm',
    value: ({ placement }) => placement.join('; ') || 'Any node',
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    align: 'right',
    wrap: true,
    width: 110,
    cell: ({ vmid, name }) =>
      name !== null && (
        <ActionButton cluster={cluster} request={getRemoveFromHaRequest(cluster, { vmid, name })}>
          Remove <span className="sr-only">from HA</span>
        </ActionButton>
      ),
  },
]

export function HaGuestsPanel({
  cluster,
  overview,
}: {
  readonly cluster: string
  readonly overview: HaOverview
}) {
  const { ha, haError } = overview
  const columns = useMemo(() => getColumns(cluster), [cluster])
  if (ha === null) {
    return (
      <Panel title="High availability">
        <Notice title="HA state unknown" tone="warn">
          <p>{haError}</p>
        </Notice>
      </Panel>
    )
  }
  const excluded = ha.guests.map(({ vmid }) => vmid)
  const addButton = (
    <PickGuestButton cluster={cluster} kind="addToHa" title="Add guest to HA" excluded={excluded} />
  )
  return (
    <Panel title="High availability" actions={ha.guests.length > 0 && addButton}>
      <div className="stack">
        {ha.warnings.map((warning) => (
          <Notice key={warning} title={warning} tone={ha.quorate === false ? 'bad' : 'warn'} banner />
        ))}
        <DataTable
          label="HA guests"
          rows={ha.guests}
          columns={columns}
          getRowId={({ vmid }) => String(vmid)}
          empty={
            <EmptyState title="No HA guests" action={addButton}>
              HA restarts a guest on another node when its node fails.
            </EmptyState>
          }
        />
        <div className="inline">
          {ha.managerNode !== null && (
            <span className="dim grow">The HA manager runs on {ha.managerNode}.</span>
          )}
          <ProxmoxLink
            cluster={cluster}
            tab={ha.usesRules ? 'ha-rules' : 'ha-groups'}
            label={`Edit ${ha.usesRules ? 'rules' : 'groups'} in Proxmox`}
          />
        </div>
      </div>
    </Panel>
  )
}
