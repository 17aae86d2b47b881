import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { Column } from '../../components/table/DataTable.tsx'
import type { AppItem } from '../../contract/rest.gen.ts'
import { AppHealth, AppName, AppStatus, AppUpdate, OpenAppLink } from './appCells.tsx'
import { formatAppGuest, formatUpdate, getAppStatus, guestAppsPath, hasUpdate } from './appDisplay.ts'

type AppColumn = Column<AppItem>

const guestColumn: AppColumn = {
  id: 'guest',
  header: 'Guest',
  value: formatAppGuest,
  cell: (app) => <Link to={guestAppsPath(app)}>{formatAppGuest(app)}</Link>,
  width: 180,
}

const clusterColumn: AppColumn = {
  id: 'cluster',
  header: 'Cluster',
  value: (app) => app.cluster,
  width: 100,
  hideBelow: 'md',
}

const stateColumns: readonly AppColumn[] = [
  { id: 'state', header: 'State', value: getAppStatus, cell: (app) => <AppStatus app={app} />, width: 110 },
  {
    id: 'health',
    header: 'Health',
    value: (app) => app.health,
    cell: (app) => <AppHealth app={app} />,
    width: 110,
    hideBelow: 'md',
  },
  { id: 'version', header: 'Version', value: (app) => app.version, width: 130, hideBelow: 'md' },
  {
    id: 'update',
    header: 'Update',
    value: (app) => app.update,
    cell: (app) => <AppUpdate app={app} />,
    width: 140,
  },
]

const phoneStateColumn: AppColumn = {
  id: 'state',
  header: 'State',
  value: getAppStatus,
  cell: (app) => (
    <>
      <AppStatus app={app} />
      {hasUpdate(app) && <small className="app-update-hint">{formatUpdate(app)}</small>}
    </>
  ),
  width: 108,
}

interface Options {
  readonly showsCluster: boolean
  readonly showsGuest: boolean
  readonly isNarrow: boolean
  readonly renderMenu: (app: AppItem) => ReactNode
}

export function buildAppColumns({
  showsCluster,
  showsGuest,
  isNarrow,
  renderMenu,
}: Options): readonly AppColumn[] {
  const getNote = (app: AppItem) => {
    if (isNarrow) {
      return showsGuest ? formatAppGuest(app) : (app.version ?? '')
    }
    return app.name.toLowerCase() === app.title.toLowerCase() ? '' : app.name
  }
  const wideColumns = [
    ...(showsGuest ? [guestColumn] : []),
    ...(showsCluster ? [clusterColumn] : []),
    ...stateColumns,
  ]
  return [
    {
      id: 'name',
      header: 'App',
      value: (app) => app.title,
      cell: (app) => <AppName app={app} note={getNote(app)} />,
      rowHeader: true,
    },
    ...(isNarrow ? [phoneStateColumn] : wideColumns),
    {
      id: 'actions',
      header: 'Actions',
      hideHeader: true,
      cell: (app) => (
        <span className="app-actions">
          <OpenAppLink app={app} iconOnly />
          {renderMenu(app)}
        </span>
      ),
      width: 88,
    },
  ]
}
