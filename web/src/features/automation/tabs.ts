import { type ComponentType, lazy } from 'react'
import type { PageProps } from '../../lib/pageProps.ts'

export interface AutomationTab {
  /** The last segment of the tab's URL. */
  readonly id: string
  readonly title: string
  readonly component: ComponentType<PageProps>
  /** Whether users with a scope can open the tab. */
  readonly allowScoped?: boolean
}

/** The tabs of the Automation page. The first one is the default. */
export const automationTabs: readonly AutomationTab[] = [
  {
    id: 'schedules',
    title: 'Schedules',
    component: lazy(() => import('./schedules/SchedulesTab.tsx')),
    allowScoped: true,
  },
  { id: 'runs', title: 'Runs', component: lazy(() => import('./schedules/RunsTab.tsx')), allowScoped: true },
  { id: 'runbooks', title: 'Runbooks', component: lazy(() => import('./RunbooksTab.tsx')) },
  {
    id: 'checks',
    title: 'Service checks',
    component: lazy(() => import('../service-checks/ServiceChecksTab.tsx')),
    allowScoped: true,
  },
  {
    id: 'guest-updates',
    title: 'Guest updates',
    component: lazy(() => import('./guest-updates/GuestUpdatesTab.tsx')),
    allowScoped: true,
  },
  {
    id: 'rolling-updates',
    title: 'Rolling updates',
    component: lazy(() => import('./rolling/RollingUpdatesTab.tsx')),
  },
]
