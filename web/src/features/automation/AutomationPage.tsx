import { Suspense } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { automationTabs } from './tabs.ts'

export default function AutomationPage({ cluster, params }: PageProps) {
  const isScoped = useIsScopedUser()
  const tabs = automationTabs.filter((tab) => !isScoped || tab.allowScoped)
  const current = tabs.find((tab) => tab.id === params.tab) ?? tabs[0]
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
