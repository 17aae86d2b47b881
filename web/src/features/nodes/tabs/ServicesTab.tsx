import { useMemo } from 'react'
import { Menu } from '../../../components/overlays/Menu.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { useHasRole } from '../../auth/store.ts'
import type { ServiceInfo } from '../api.ts'
import { HealthBadge } from './HealthBadge.tsx'
import { getServiceHealth, toRowTone } from './health.ts'
import { ToolRowsBoundary } from './ToolRowsBoundary.tsx'
import type { NodeTabProps } from './tabProps.ts'

const readOnlyColumns: readonly Column<ServiceInfo>[] = [
  { id: 'name', header: 'Name', rowHeader: true, value: (service) => service.name },
  {
    id: 'status',
    header: 'Status',
    width: 120,
    value: (service) => getServiceHealth(service).label,
    cell: (service) => <HealthBadge health={getServiceHealth(service)} />,
  },
  { id: 'unit', header: 'Unit', width: 110, hideBelow: 'sm', value: (service) => service.unitState },
  {
    id: 'description',
    header: 'Description',
    wrap: true,
    hideBelow: 'sm',
    value: (service) => service.description,
  },
]

function ServiceMenu({
  cluster,
  node,
  service,
}: {
  readonly cluster: string
  readonly node: string
  readonly service: string
}) {
  const disabledReason = useActionsBlocked()
  const restart = () =>
    void runTool({
      title: `Restart ${service} on ${node}`,
      tool: 'restart_service',
      args: { cluster, node, service },
    })
  return (
    <Menu
      label={`Actions for ${service}`}
      items={[{ label: 'Restart service', disabledReason, onSelect: restart }]}
    />
  )
}

export function ServicesTab({ cluster, node }: NodeTabProps) {
  const isOperator = useHasRole('operator')
  const nodeName = node.name
  const columns = useMemo(() => {
    const actions: Column<ServiceInfo> = {
      id: 'actions',
      header: 'Actions',
      hideHeader: true,
      width: 50,
      cell: ({ name, unitState }) =>
        unitState !== 'not-found' && <ServiceMenu cluster={cluster} node={nodeName} service={name} />,
    }
    return isOperator ? [...readOnlyColumns, actions] : readOnlyColumns
  }, [cluster, nodeName, isOperator])
  return (
    <ToolRowsBoundary<ServiceInfo> cluster={cluster} node={node} tool="get_services" subject="services">
      {(services) => (
        <DataTable
          label="Services"
          rows={services}
          columns={columns}
          getRowId={(service) => service.name}
          rowTone={(service) => toRowTone(getServiceHealth(service))}
        />
      )}
    </ToolRowsBoundary>
  )
}
