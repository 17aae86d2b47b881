import { type ComponentType, lazy } from 'react'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import type { Searchable } from '../../lib/searchable.ts'

export interface AutomationTab extends Searchable {
  /** The last segment of the tab's URL. */
  readonly id: string
  readonly component: ComponentType<PageProps>
  /** Whether users with a scope can open the tab. */
  readonly allowScoped?: boolean
}

/** The tabs of the Automation page. The first one is the default. */
export const automationTabs: readonly AutomationTab[] = [
  {
    id: 'schedules',
    title: 'Schedules',
    examples: ['open the schedules page'],
    component: lazy(() => import('./schedules/SchedulesTab.tsx')),
    allowScoped: true,
  },
  {
    id: 'runs',
    title: 'Runs',
    examples: ['open the history of scheduled runs'],
    component: lazy(() => import('./schedules/RunsTab.tsx')),
    allowScoped: true,
  },
  {
    id: 'requests',
    title: 'Standing requests',
    examples: ['open the page of standing requests and reminders'],
    component: lazy(() => import('./StandingRequestsTab.tsx')),
    allowScoped: true,
  },
  {
    id: 'runbooks',
    title: 'Runbooks',
    examples: ['write a custom runbook', 'which automatic fixes exist'],
    component: lazy(() => import('./RunbooksTab.tsx')),
  },
  {
    id: 'checks',
    title: 'Service checks',
    examples: ['add an HTTP or ping check', 'monitor a website or port'],
    component: lazy(() => import('../service-checks/ServiceChecksTab.tsx')),
    allowScoped: true,
  },
]
