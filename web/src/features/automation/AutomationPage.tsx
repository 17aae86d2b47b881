import { Navigate } from '@tanstack/react-router'
import { Suspense } from 'react'
import { EmptyState } from '../../components/EmptyState.tsx'
import { Loading } from '../../components/Notice.tsx'
import { Page } from '../../components/Page.tsx'
import { PageTabs } from '../../components/PageTabs.tsx'
import { usePathname } from '../../lib/navigation.ts'
import type { PageProps } from '../../lib/pageProps.ts'
import { scopedPath } from '../../lib/paths.ts'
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
