import { Suspense } from 'react'
import { EmptyState } from '../../components/EmptyState.tsx'
import { Loading } from '../../components/Notice.tsx'
import { Page } from '../../components/Page.tsx'
import { PageTabs } from '../../components/PageTabs.tsx'
import type { PageProps } from '../../lib/pageProps.ts'
import { scopedPath } from '../../lib/paths.ts'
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
