import type { ReactNode } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useHasRole } from '../auth/store.ts'
import './activity.css'

interface Props {
  readonly cluster: string
  readonly tab: 'Events' | 'Tasks' | 'Audit'
  readonly actions?: ReactNode
  readonly children: ReactNode
}

/** The heading and tabs that the Events, Tasks and Audit pages share. */
export function ActivityPage({ cluster, tab, actions, children }: Props) {
  const isAdmin = useHasRole('admin')
  const tabs = [
    { title: 'Events', href: scopedPath(cluster, 'activity') },
    { title: 'Tasks', href: scopedPath(cluster, 'tasks') },
    ...(isAdmin ? [{ title: 'Audit', href: '/audit' }] : []),
  ]
  return (
    <Page title="Activity" documentTitle={tab} actions={actions}>
      <PageTabs label="Activity" tabs={tabs.map((entry) => ({ ...entry, current: entry.title === tab }))} />
      <div className="activity">{children}</div>
    </Page>
  )
}
