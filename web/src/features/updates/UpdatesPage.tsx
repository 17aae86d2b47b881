import { Navigate } from '@tanstack/react-router'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { HistoryTab } from './HistoryTab.tsx'
import { PendingTab } from './PendingTab.tsx'
import { updateTabs } from './tabs.ts'
import { UpdateSchedulesTab } from './UpdateSchedulesTab.tsx'

const tabComponents = { '': PendingTab, schedules: UpdateSchedulesTab, history: HistoryTab }

export default function UpdatesPage({ cluster, params: { tab = '' } }: PageProps) {
  const path = scopedPath(cluster, 'updates')
  const current = updateTabs.find(({ id }) => id === tab)
  if (!current) {
    return <Navigate to={path} replace />
  }
  const Tab = tabComponents[current.id]
  return (
    <Page title="Updates">
      <PageTabs
        label="Update sections"
        tabs={updateTabs.map(({ id, title }) => ({
          title,
          href: id ? `${path}/${id}` : path,
          current: id === current.id,
        }))}
      />
      <Tab cluster={cluster} />
    </Page>
  )
}
