import { type ComponentType, lazy } from 'react'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import type { Searchable } from '../../lib/searchable.ts'
import type { AccountRole } from '../auth/store.ts'
import CoverageTab from './CoverageTab.tsx'

export interface BackupTab extends Searchable {
  /** The path segment after `/backups`. Empty for the first tab. */
  readonly id: string
  /** Gets an empty `cluster` when all clusters are shown. May be lazy. */
  readonly component: ComponentType<PageProps>
  /** The minimum role. Default: any signed-in user. */
  readonly role?: AccountRole
  /** Which users with a scope can open the tab. Default: all. */
  readonly scope?: 'none' | 'wholeClusters'
}

export const BACKUP_TABS: readonly BackupTab[] = [
  { id: '', title: 'Coverage', examples: [], component: CoverageTab },
  {
    id: 'jobs',
    title: 'Jobs',
    examples: ['open the backup jobs page'],
    component: lazy(() => import('./jobs/JobsTab.tsx')),
    scope: 'wholeClusters',
  },
  {
    id: 'servers',
    title: 'Backup servers',
    examples: ['add a Proxmox Backup Server', 'connect PBS to Jarvis'],
    component: lazy(() => import('./servers/ServersTab.tsx')),
    scope: 'none',
  },
  {
    id: 'drills',
    title: 'Restore tests',
    examples: ['open the restore test results', 'open the restore drill results'],
    component: lazy(() => import('./drills/DrillsTab.tsx')),
  },
  {
    id: 'deleted',
    title: 'Recently deleted',
    examples: ['open the recently deleted page', 'where is the recycle bin'],
    component: lazy(() => import('./deleted/DeletedGuestsTab.tsx')),
  },
  {
    id: 'hosts',
    title: 'Host configuration',
    examples: ['back up the configuration of a node', 'download a copy of /etc/pve'],
    component: lazy(() => import('./hostConfig/HostConfigTab.tsx')),
    role: 'admin',
  },
]
