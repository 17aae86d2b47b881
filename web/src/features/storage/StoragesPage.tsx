import { Page } from '../../components/layout/Page.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { OutlookError } from './OutlookError.tsx'
import { StorageFigures } from './StorageFigures.tsx'
import { StorageLayout } from './StorageLayout.tsx'
import { StorageTable } from './StorageTable.tsx'
import { useStorageRows } from './useStorageRows.ts'

const VIEWS = ['layout', 'table'] as const

/** More storages are easier to compare in a table. */
const MAX_DRAWN_STORAGES = 40

export default function StoragesPage({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  const { rows, outlookError } = useStorageRows(clusters)
  const [params, setParams] = useQueryParams()
  const view =
    VIEWS.find((name) => name === params.view) ?? (rows.length > MAX_DRAWN_STORAGES ? 'table' : 'layout')
  return (
    <Page
      title="Storage"
      actions={
        <ViewSwitch
          label="View"
          options={VIEWS}
          value={view}
          onChange={(next) => void setParams({ view: next })}
        />
      }
    >
      <AvailabilityNotices clusters={clusters} subject="storage" />
      {rows.length > 0 && <StorageFigures rows={rows} />}
      {view === 'table' ? (
        <StorageTable clusters={clusters} />
      ) : (
        <>
          <OutlookError error={outlookError} />
          {clusters.map((state) => (
            <StorageLayout
              key={state.key}
              cluster={state}
              rows={rows.filter((row) => row.cluster === state.key)}
              showName={clusters.length > 1}
            />
          ))}
        </>
      )}
    </Page>
  )
}
