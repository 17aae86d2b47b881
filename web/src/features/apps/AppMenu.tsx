import { LazyMenu } from '../../components/overlays/LazyMenu.tsx'
import { Menu } from '../../components/overlays/Menu.tsx'
import type { AppItem } from '../../contract/rest.gen.ts'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../actions/runs/runTool.ts'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'
import { formatAppGuest } from './appDisplay.ts'
import { useDiscoveredClusters } from './useDiscoveredClusters.ts'

export interface AppDialog {
  readonly kind: 'logs' | 'update'
  readonly app: AppItem
}

interface Props {
  readonly app: AppItem
  readonly onOpen: (dialog: AppDialog) => void
  readonly onRefresh: (app: AppItem) => void
}

const getLabel = ({ name }: AppItem) => `Actions for ${name}`

const restart = (app: AppItem) =>
  runTool({
    title: `Restart ${app.name} in ${formatAppGuest(app)}`,
    confirmLabel: 'Restart app',
    tool: 'restart_app',
    args: { app: app.id, cluster: app.cluster },
  })

export const AppMenu = (props: Props) => (
  <LazyMenu label={getLabel(props.app)}>
    <OpenedMenu {...props} />
  </LazyMenu>
)

function OpenedMenu({ app, onOpen, onRefresh }: Props) {
  const isGuestRunning = useClusterStore(
    ({ clusters }) => clusters[app.cluster]?.guests.get(app.vmid)?.status === 'running',
  )
  const isOperator = useHasRole('operator')
  const [discovery] = useDiscoveredClusters(app.cluster)
  const canAct = isOperator && isGuestRunning
  const canReadLogs = isGuestRunning && (isOperator || discovery?.logsForViewers === true)
  const [, setParams] = useQueryParams()
  const disabledReason = useActionsBlocked()
  const canUpdate = canAct && (app.kind === 'script' || app.project !== null)
  return (
    <Menu
      label={getLabel(app)}
      items={[
        canReadLogs && { label: 'View logs', onSelect: () => onOpen({ kind: 'logs', app }) },
        canAct && { label: 'Restart app', disabledReason, onSelect: () => void restart(app) },
        canUpdate && {
          label: 'Update app…',
          disabledReason,
          onSelect: () => onOpen({ kind: 'update', app }),
        },
        canAct && { label: 'Refresh', onSelect: () => onRefresh(app) },
        'separator',
        { label: 'View details', onSelect: () => void setParams({ app: app.id }) },
      ]}
    />
  )
}
