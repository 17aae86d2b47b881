import { Page } from '../../components/layout/Page.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import { formatCount } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasRole } from '../auth/store.ts'
import { SuggestedChecks } from '../service-checks/SuggestedChecks.tsx'
import { AppTable } from './AppTable.tsx'
import { DiscoveryOff, IntervalNotes, UnreadGuests } from './DiscoveryNotices.tsx'
import { useApps } from './useApps.ts'

export default function AppsPage({ cluster }: PageProps) {
  const apps = useApps(cluster, null)
  const isAdmin = useHasRole('admin')
  const [{ q, show }] = useQueryParams()
  const isFiltered = Boolean(q || show)
  const count = apps.data?.items.length
  return (
    <Page title="Apps" status={count ? <span className="dim">{formatCount(count, 'app')}</span> : null}>
      <QueryBoundary subject="apps" query={apps}>
        {(list) =>
          list.enabled ? (
            <>
              <UnreadGuests guests={list.unread} />
              <IntervalNotes cluster={cluster} />
              <AppTable cluster={cluster} vmid={null} list={list} />
              {isAdmin && !isFiltered && list.items.length > 0 && (
                <SuggestedChecks cluster={cluster} vmid={null} />
              )}
            </>
          ) : (
            <DiscoveryOff cluster={cluster} />
          )
        }
      </QueryBoundary>
    </Page>
  )
}
