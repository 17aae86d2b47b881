import { Badge } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import { ProxmoxLink } from '../../clusters/resources/ProxmoxLink.tsx'
import type { NetworkInfo } from '../api.ts'
import { ToolRowsBoundary } from './ToolRowsBoundary.tsx'
import type { NodeTabProps } from './tabProps.ts'

const typeNames: Readonly<Record<string, string>> = {
  eth: 'Network device',
  bridge: 'Linux bridge',
  bond: 'Linux bond',
  vlan: 'Linux VLAN',
  unknown: 'Unknown',
}

const joinPresent = (...parts: readonly (string | false | null | undefined)[]) =>
  parts.filter(Boolean).join(', ') || null

const describeOptions = ({ bondMode, vlanId, vlanOf, vlanAware, mtu }: NetworkInfo) =>
  joinPresent(
    bondMode,
    vlanId != null && `VLAN ${vlanId}`,
    vlanOf && `parent ${vlanOf}`,
    vlanAware && 'VLAN aware',
    mtu != null && `MTU ${mtu}`,
  )

const columns: readonly Column<NetworkInfo>[] = [
  { id: 'name', header: 'Name', rowHeader: true, value: (row) => row.name },
  {
    id: 'type',
    header: 'Type',
    width: 130,
    hideBelow: 'sm',
    value: ({ type }) => type && (typeNames[type] ?? type),
  },
  {
    id: 'active',
    header: 'Status',
    width: 90,
    value: (row) => Number(row.active),
    cell: (row) =>
      row.active ? (
        <Badge tone="ok">Active</Badge>
      ) : (
        <Badge tone={row.autostart ? 'warn' : 'neutral'}>Inactive</Badge>
      ),
  },
  {
    id: 'autostart',
    header: 'Autostart',
    width: 90,
    hideBelow: 'md',
    value: (row) => (row.autostart ? 'Yes' : 'No'),
  },
  {
    id: 'address',
    header: 'Address',
    wrap: true,
    value: (row) => joinPresent(row.method === 'dhcp' && 'DHCP', row.address, row.address6),
  },
  {
    id: 'gateway',
    header: 'Gateway',
    wrap: true,
    hideBelow: 'sm',
    value: (row) => joinPresent(row.gateway, row.gateway6),
  },
  { id: 'ports', header: 'Ports', wrap: true, hideBelow: 'sm', value: (row) => row.ports },
  { id: 'options', header: 'Options', wrap: true, hideBelow: 'md', value: describeOptions },
]

export function NetworkTab(props: NodeTabProps) {
  const link = { cluster: props.cluster, target: `node/${props.node.name}` }
  return (
    <>
      <ToolRowsBoundary<NetworkInfo> {...props} tool="get_network" subject="network interfaces">
        {(rows) => (
          <DataTable label="Network interfaces" rows={rows} columns={columns} getRowId={(row) => row.name} />
        )}
      </ToolRowsBoundary>
      <div className="inline">
        <ProxmoxLink {...link} tab="network" label="Edit network in Proxmox" />
        <ProxmoxLink {...link} tab="firewall" label="Edit firewall in Proxmox" />
      </div>
    </>
  )
}
