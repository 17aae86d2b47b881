import { Suspense } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { canOpen, useSessionStore } from '../auth/store.ts'
import { BACKUP_TABS } from './backupTabs.ts'

export default function BackupsPage({ cluster, params }: PageProps) {
  const session = useSessionStore()
  const tabs = BACKUP_TABS.filter((tab) => canOpen(session, tab))
  const current = tabs.find(({ id }) => id === (params.tab ?? ''))
  const path = scopedPath(cluster, 'backups')
  return (
    <Page title="Backups">
      <PageTabs
        label="Backups"
        tabs={tabs.map(({ id, title }) => ({
          title,
          href: id ? `${path}/${id}` : path,
          current: id === current?.id,
        }))}
      />
      <Suspense fallback={<Loading subject="the tab" />}>
        {current ? (
          <current.component cluster={cluster} params={params} />
        ) : (
          <EmptyState title="Page not found" />
        )}
      </Suspense>
    </Page>
  )
}
