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
  { id: 'runbooks', title: 'Runbooks', component: lazy(() => import('./RunbooksTab.tsx')) },
  {
    id: 'rolling-updates',
    title: 'Rolling updates',
    component: lazy(() => import('./rolling/RollingUpdatesTab.tsx')),
  },
]
