import { Navigate } from '@tanstack/react-router'
import { Suspense } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import { usePathname } from '../../lib/routing/navigation.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { automationTabs, movedToUpdates } from './tabs.ts'

export default function AutomationPage({ cluster, params }: PageProps) {
  const isScoped = useIsScopedUser()
  // The released URL /c/KEY/runbooks has no tab parameter.
  const isRunbooksPath = usePathname(({ path }) => path.endsWith('/runbooks'))
  const updatesTab = movedToUpdates.get(params.tab ?? '')
  if (updatesTab) {
    return <Navigate to={`${scopedPath(cluster, 'updates')}/${updatesTab}`} replace />
  }
  const tabs = automationTabs.filter((tab) => !isScoped || tab.allowScoped)
  const requested = params.tab ?? (isRunbooksPath ? 'runbooks' : undefined)
  const current = tabs.find((tab) => tab.id === requested) ?? tabs[0]
  return (
    <Page title="Automation">
      <PageTabs
        label="Automation sections"
        tabs={tabs.map((tab) => ({
          title: tab.title,
          href: `${scopedPath(cluster, 'automation')}/${tab.id}`,
          current: tab === current,
        }))}
      />
      <Suspense fallback={<Loading subject="the tab" />}>
        {current ? <current.component cluster={cluster} params={params} /> : <EmptyState title="No access" />}
      </Suspense>
    </Page>
  )
}
