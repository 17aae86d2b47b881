import { type ComponentType, lazy } from 'react'
import type { PageProps } from '../../lib/pageProps.ts'
import type { Role } from '../auth/store.ts'
import CoverageTab from './CoverageTab.tsx'

export interface BackupTab {
  /** The path segment after `/backups`. Empty for the first tab. */
  readonly id: string
  readonly title: string
  /** Gets an empty `cluster` when all clusters are shown. May be lazy. */
  readonly component: ComponentType<PageProps>
  /** The minimum role. Default: any signed-in user. */
  readonly role?: Role
}

export const BACKUP_TABS: readonly BackupTab[] = [
  { id: '', title: 'Coverage', component: CoverageTab },
  { id: 'jobs', title: 'Jobs', component: lazy(() => import('./jobs/JobsTab.tsx')) },
  { id: 'servers', title: 'Backup servers', component: lazy(() => import('./servers/ServersTab.tsx')) },
  { id: 'drills', title: 'Restore drills', component: lazy(() => import('./drills/DrillsTab.tsx')) },
  {
    id: 'hosts',
    title: 'Host configuration',
    component: lazy(() => import('./hostConfig/HostConfigTab.tsx')),
    role: 'admin',
  },
]
