import { type ReactNode, useMemo, useState } from 'react'
import { SearchInput } from '../../components/forms/SearchInput.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { DataTable } from '../../components/table/DataTable.tsx'
import type { AppItem, AppList } from '../../contract/rest.gen.ts'
import { useBufferedQueryParams } from '../../hooks/useBufferedQueryParams.ts'
import { useIsNarrowPage } from '../../hooks/usePageWidth.ts'
import { formatCount } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import { GuestUpdateDialog } from '../updates/guests/GuestUpdateDialog.tsx'
import { AppDetailsDialog } from './AppDetailsDialog.tsx'
import { AppLogsDialog } from './AppLogsDialog.tsx'
import { type AppDialog, AppMenu } from './AppMenu.tsx'
import { buildAppColumns } from './appColumns.tsx'
import {
  APP_FILTERS,
  createProjectGrouping,
  filterApps,
  formatAppGuest,
  isFailing,
  OTHER_APPS,
} from './appDisplay.ts'
import { useRefreshApps } from './useApps.ts'
import './apps.css'

const DEFAULT_SORT = { id: 'name', desc: false }

const getRowId = ({ id }: AppItem) => id

function getTone(app: AppItem) {
  if (isFailing(app)) {
    return 'bad'
  }
  return app.state === 'unknown' ? 'warn' : undefined
}

function describeEmptyList({ items, pending, unread }: AppList): string {
  if (items.length > 0) {
    return 'No results'
  }
  return pending > 0 || unread.length > 0 ? 'No apps read yet' : 'No apps found'
}

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Null for all guests. */
  readonly vmid: number | null
  readonly list: AppList
  readonly toolbarEnd?: ReactNode
}

export function AppTable({ cluster, vmid, list, toolbarEnd }: Props) {
  const { items, pending } = list
  const [params, setParams] = useBufferedQueryParams()
  const [dialog, setDialog] = useState<AppDialog | null>(null)
  const { mutate: refresh, variables: refreshed, isPending: isRefreshing, error } = useRefreshApps()
  const isNarrow = useIsNarrowPage()
  const filter = APP_FILTERS.find((name) => name === params.show) ?? 'all'
  const query = params.q ?? ''
  const rows = useMemo(() => filterApps(items, filter, query), [items, filter, query])
  const groupBy = useMemo(() => createProjectGrouping(items, cluster, vmid), [items, cluster, vmid])
  const columns = useMemo(
    () =>
      buildAppColumns({
        showsCluster: cluster === '',
        showsGuest: vmid === null,
        isNarrow,
        renderMenu: (app) => <AppMenu app={app} onOpen={setDialog} onRefresh={refresh} />,
      }),
    [cluster, vmid, isNarrow, refresh],
  )
  const opened = items.find(({ id }) => id === params.app)
  const close = () => setDialog(null)
  return (
    <div className="stack app-table">
      <ErrorMessage error={error} />
      <DataTable
        label="Apps"
        rows={rows}
        columns={columns}
        getRowId={getRowId}
        defaultSort={DEFAULT_SORT}
        groupBy={groupBy}
        lastGroup={OTHER_APPS}
        rowTone={getTone}
        empty={describeEmptyList(list)}
        toolbarEnd={toolbarEnd}
        toolbar={
          <>
            <SearchInput
              label="Search apps"
              placeholder="Name, guest or port"
              value={query}
              onChange={(q) => setParams({ q })}
            />
            <ViewSwitch
              label="Show"
              options={APP_FILTERS}
              value={filter}
              onChange={(show) => setParams({ show: show === 'all' ? '' : show })}
            />
            <span className="dim" role="status">
              {isRefreshing && `Reading ${formatAppGuest(refreshed)}… `}
              {pending > 0 && `Waiting to read ${formatCount(pending, 'guest')}…`}
            </span>
          </>
        }
      />
      {opened && <AppDetailsDialog app={opened} onClose={() => setParams({ app: '' })} />}
      {dialog?.kind === 'logs' && <AppLogsDialog app={dialog.app} onClose={close} />}
      {dialog?.kind === 'update' && <AppUpdateDialog app={dialog.app} onClose={close} />}
    </div>
  )
}

function AppUpdateDialog({ app, onClose }: { readonly app: AppItem; readonly onClose: () => void }) {
  const guest = useClusterStore(({ clusters }) => clusters[app.cluster]?.guests.get(app.vmid))
  return (
    guest && (
      <GuestUpdateDialog cluster={app.cluster} name={guest.name} guest={guest} app={app} onClose={onClose} />
    )
  )
}
