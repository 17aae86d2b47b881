import type { ComponentType } from 'react'
import type { AccountRole } from '../../features/auth/store.ts'
import OverviewPage from '../../features/overview/OverviewPage.tsx'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'

export interface PageDefinition {
  readonly id: string
  /** Route patterns in TanStack Router's syntax, where `{-$name}` is an optional parameter. */
  readonly paths: readonly string[]
  readonly component: ComponentType<PageProps> & { readonly preload?: () => Promise<unknown> }
  /** Default: `shell`. A `bare` page fills the window, and a `public` page also needs no session. */
  readonly layout?: 'shell' | 'bare' | 'public'
  /** The minimum role. Default: any signed-in user. */
  readonly role?: AccountRole
  /** The page shows cluster data, so it is replaced by a hint while no cluster is connected. */
  readonly needsCluster?: boolean
}

type PageLoader = () => Promise<{ default: ComponentType<PageProps> }>

function appPage(
  id: string,
  path: string,
  load: PageLoader,
  options: Partial<PageDefinition> = {},
): PageDefinition {
  return { id, paths: [path], component: lazyWithPreload(load), ...options }
}

function clusterPage(id: string, paths: readonly string[], load: PageLoader): PageDefinition {
  return { id, paths, component: lazyWithPreload(load), needsCluster: true }
}

export const wallPage = appPage('wall', '/wall', () => import('../../features/wall/WallPage.tsx'), {
  layout: 'public',
})

/** Every page, in the order in which they are preloaded. */
export const pages: readonly PageDefinition[] = [
  { id: 'overview', paths: ['/c/$cluster', '/overview'], component: OverviewPage, needsCluster: true },
  clusterPage(
    'guests',
    ['/c/$cluster/guests', '/guests'],
    () => import('../../features/guests/GuestsPage.tsx'),
  ),
  clusterPage(
    'guest',
    ['/c/$cluster/guest/$vmid/{-$tab}', '/c/$cluster/guest/$vmid/files/$at'],
    () => import('../pages/guest/GuestPage.tsx'),
  ),
  clusterPage('nodes', ['/c/$cluster/nodes', '/nodes'], () => import('../../features/nodes/NodesPage.tsx')),
  clusterPage('node', ['/c/$cluster/node/$node/{-$tab}'], () => import('../pages/node/NodePage.tsx')),
  clusterPage(
    'backups',
    ['/c/$cluster/backups/{-$tab}', '/backups/{-$tab}'],
    () => import('../../features/backups/BackupsPage.tsx'),
  ),
  clusterPage(
    'storages',
    ['/c/$cluster/storage', '/storage'],
    () => import('../../features/storage/StoragesPage.tsx'),
  ),
  clusterPage(
    'storage',
    ['/c/$cluster/storage/$node/$id'],
    () => import('../../features/storage/StoragePage.tsx'),
  ),
  clusterPage(
    'capacity',
    ['/c/$cluster/capacity', '/capacity'],
    () => import('../../features/capacity/CapacityPage.tsx'),
  ),
  clusterPage('apps', ['/c/$cluster/apps', '/apps'], () => import('../../features/apps/AppsPage.tsx')),
  clusterPage('ha', ['/c/$cluster/ha', '/ha'], () => import('../../features/ha/HaPage.tsx')),
  clusterPage('power', ['/c/$cluster/power', '/power'], () => import('../../features/power/PowerPage.tsx')),
  clusterPage(
    'problems',
    ['/c/$cluster/problems/{-$id}', '/problems/{-$id}'],
    () => import('../../features/problems/ProblemsPage.tsx'),
  ),
  clusterPage(
    'updates',
    ['/c/$cluster/updates/{-$tab}', '/updates/{-$tab}'],
    () => import('../../features/updates/UpdatesPage.tsx'),
  ),
  clusterPage(
    'events',
    ['/c/$cluster/activity', '/activity'],
    () => import('../../features/activity/events/EventsPage.tsx'),
  ),
  clusterPage(
    'tasks',
    ['/c/$cluster/tasks', '/tasks'],
    () => import('../../features/activity/tasks/TasksPage.tsx'),
  ),
  clusterPage(
    'automation',
    ['/c/$cluster/automation/{-$tab}', '/automation/{-$tab}'],
    () => import('../../features/automation/AutomationPage.tsx'),
  ),
  clusterPage(
    'files',
    ['/c/$cluster/node/$node/files/{-$at}'],
    () => import('../../features/files/FilesPage.tsx'),
  ),
  clusterPage('replay', ['/c/$cluster/past/{-$at}'], () => import('../../features/history/ReplayPage.tsx')),
  appPage('settings', '/settings/{-$section}', () => import('../pages/settings/SettingsPage.tsx')),
  appPage('audit', '/audit/{-$call}', () => import('../../features/activity/audit/AuditPage.tsx'), {
    role: 'admin',
  }),
  appPage('chat', '/chat/{-$id}', () => import('../../features/chat/ChatPage.tsx')),
  appPage('approval', '/approvals/$id', () => import('../../features/approvals/ApprovalPage.tsx'), {
    role: 'operator',
  }),
  appPage('job', '/jobs/$id', () => import('../../features/jobs/JobPage.tsx'), { role: 'operator' }),
  appPage('spending', '/spend', () => import('../../features/spending/SpendingPage.tsx'), {
    role: 'operator',
  }),
  appPage('report', '/report', () => import('../../features/report/WeeklyReportPage.tsx'), {
    layout: 'bare',
    role: 'viewer',
  }),
  appPage('lab', '/lab', () => import('../../features/manual/LabRecordPage.tsx'), { role: 'viewer' }),
  appPage('home', '/home', () => import('../../features/home/HomePage.tsx')),
  appPage('cameras', '/cameras/{-$selection}', () => import('../../features/cameras/CamerasPage.tsx')),
  appPage('manual', '/manual/{-$page}', () => import('../../features/manual/ManualPage.tsx')),
  appPage('tools', '/tools/{-$tool}', () => import('../../features/tools/ToolsPage.tsx')),
  appPage(
    'console',
    '/c/$cluster/guest/$vmid/console',
    () => import('../../features/console/ConsolePage.tsx'),
    { layout: 'bare', role: 'operator' },
  ),
  appPage('consent', '/oauth/authorize', () => import('../../features/oauth/ConsentPage.tsx'), {
    layout: 'bare',
    role: 'viewer',
  }),
  appPage('setup', '/setup/{-$step}', () => import('../pages/setup/SetupPage.tsx'), {
    layout: 'public',
  }),
  wallPage,
]

/** Starts to load a page's code. A failure is reported when the page is rendered. */
export async function preloadPage(page: PageDefinition): Promise<void> {
  await page.component.preload?.().catch(() => {})
}
