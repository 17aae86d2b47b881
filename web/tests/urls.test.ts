import { screen } from '@testing-library/react'
import { createElement } from 'react'
import { afterEach, expect, it, vi } from 'vitest'
import { guestTabs } from '../src/app/pages/guest/guestTabs.ts'
import { sections } from '../src/app/pages/settings/sections.ts'
import { steps } from '../src/app/pages/setup/steps.ts'
import { allDestinations } from '../src/app/routing/destinations.ts'
import { readFiltersFromUrl } from '../src/features/activity/events/feedUrlFilters.ts'
import { useSessionStore } from '../src/features/auth/store.ts'
import { automationTabs } from '../src/features/automation/tabs.ts'
import { BACKUP_TABS } from '../src/features/backups/backupTabs.ts'
import { getCurrentClusterKey } from '../src/features/clusters/store.ts'
import { useTimeRangeStore } from '../src/features/history/timeRangeStore.ts'
import { ToolDetail } from '../src/features/tools/ToolDetail.tsx'
import { navigate } from '../src/lib/routing/navigation.ts'
import { renderWithProviders } from './support/render.tsx'
import { matchRoute } from './support/routes.ts'
import { buildTool } from './support/toolFixtures.ts'

const urls: readonly (readonly [url: string, values: readonly string[]])[] = [
  ['/approvals/a1', ['a1']],
  ['/audit', []],
  ['/audit/a1', ['a1']],
  ['/cameras', []],
  ['/cameras/porch', ['porch']],
  ['/chat', []],
  ['/chat/c1', ['c1']],
  ['/home', []],
  ['/jobs/j1', ['j1']],
  ['/manual', []],
  ['/manual/guide--users', ['guide--users']],
  ['/settings', []],
  ['/settings/account', ['account']],
  ['/setup', []],
  ['/setup/admin', ['admin']],
  ['/spend', []],
  ['/tools', []],
  ['/tools/start_vm', ['start_vm']],
  ['/wall', []],
  ['/c/lab/guest/100', ['lab', '100']],
  ['/c/lab/guest/100/config', ['lab', '100', 'config']],
  ['/c/lab/node/pve1', ['lab', 'pve1']],
  ['/c/lab/node/pve1/files', ['lab', 'pve1']],
  ['/c/lab/node/pve1/files/%2Fvar%2Flog', ['lab', 'pve1', '/var/log']],
  ['/c/lab/past', ['lab']],
  ['/c/lab/past/2026-06-01T12:00:00Z', ['lab', '2026-06-01T12:00:00Z']],
  ['/c/lab/storage/pve1/local', ['lab', 'pve1', 'local']],
  ['/c/lab/updates', ['lab']],
  ['/c/lab/guest/100/console', ['lab', '100']],
  ['/c/lab/node/pve1/disks', ['lab', 'pve1', 'disks']],
  ['/c/lab/guests', ['lab']],
  ['/c/lab/nodes', ['lab']],
  ['/c/lab/storage', ['lab']],
  ['/c/lab/backups', ['lab']],
  ['/c/lab/activity', ['lab']],
  ['/c/lab/tasks', ['lab']],
  ['/c/lab/automation', ['lab']],
  ['/overview', []],
  ['/guests', []],
  ['/nodes', []],
  ['/storage', []],
  ['/backups', []],
  ['/updates', []],
  ['/activity', []],
  ['/tasks', []],
  ['/automation', []],
  ['/report', []],
  ['/lab', []],
  ['/automation/runs', ['runs']],
  ['/backups/drills', ['drills']],
  ['/c/lab/automation/runs', ['lab', 'runs']],
  ['/c/lab/backups/drills', ['lab', 'drills']],
  ['/apps', []],
  ['/c/lab/apps', ['lab']],
  ['/ha', []],
  ['/c/lab/ha', ['lab']],
  ['/updates/history', ['history']],
  ['/c/lab/updates/history', ['lab', 'history']],
  ['/problems', []],
  ['/problems/p1', ['p1']],
  ['/c/lab/problems', ['lab']],
  ['/c/lab/problems/p1', ['lab', 'p1']],
]

const ids = (items: readonly { readonly id: string }[]) => items.map(({ id }) => id)

afterEach(() => navigate('/'))

it('/c/lab opens the overview of that cluster, and / has a route', () => {
  navigate('/c/lab')
  expect(matchRoute('/c/lab').pageId).toBe('overview')
  expect(getCurrentClusterKey()).toBe('lab')
  expect(matchRoute('/').pattern).toBe('/')
})

it.each(urls)('%s opens a page that receives its parameters', (url, values) => {
  const { pageId, params } = matchRoute(url)
  expect(pageId).toBeDefined()
  expect(params).toEqual(values)
})

it.each([
  ['/c/lab/activity', 'events'],
  ['/c/lab/node/pve1/files', 'files'],
  ['/c/lab/guest/100/console', 'console'],
])('%s opens the page "%s"', (url, pageId) => {
  expect(matchRoute(url).pageId).toBe(pageId)
})

it.each([
  'about',
  'account',
  'appearance',
  'cameras',
  'clusters',
  'home',
  'keys',
  'memory',
  'models',
  'monitoring',
  'notifications',
  'safety',
  'speech',
  'ssh',
  'users',
  'voice',
  'wall',
  'web-search',
])('/settings/%s is a section', (id) => {
  expect(ids(sections)).toContain(id)
})

it.each(['admin', 'assistant', 'autonomy', 'cluster', 'keyword'])('/setup/%s is a step', (id) => {
  expect(ids(steps)).toContain(id)
})

it.each(['config', 'snapshots', 'backups', 'tasks', 'apps'])('/c/lab/guest/100/%s is a tab', (id) => {
  expect(ids(guestTabs)).toContain(id)
})

it.each(['runs'])('/automation/%s is a tab', (id) => {
  expect(ids(automationTabs)).toContain(id)
})

it.each(['drills', 'hosts'])('/backups/%s is a tab', (id) => {
  expect(ids(BACKUP_TABS)).toContain(id)
})

it.each(['/cameras/seen', '/cameras/faces'])('%s is a view of the cameras page', (url) => {
  expect(allDestinations.map(({ target }) => target)).toContain(url)
})

it.each(['day', 'week', 'month', 'year', 'hour'])('?range=%s selects the range of the charts', (range) => {
  navigate(`/c/lab/node/pve1?range=${range}`)
  expect(useTimeRangeStore.getState().range).toBe(range)
})

it('the feed reads its filters from the query string', () => {
  navigate('/c/lab/activity?severity=error&kind=guest&target=100&from=2026-06-01&to=2026-06-02&everywhere')
  expect(readFiltersFromUrl()).toMatchObject({
    severity: 'error',
    more: { kind: 'guest', target: '100', from: '2026-06-01', to: '2026-06-02', allClusters: true },
  })
})

it('/tools/start_vm fills in its arguments from the query string', () => {
  useSessionStore.setState({ role: 'operator' })
  navigate('/tools/start_vm?cluster=lab&guest=100')
  renderWithProviders(
    createElement(ToolDetail, { tool: buildTool('start_vm', 'yellow', ['cluster', 'guest']) }),
  )
  expect(screen.getAllByRole<HTMLInputElement>('textbox').map(({ value }) => value)).toEqual(['lab', '100'])
})

it.each([
  ['/wall', async () => (await import('../src/features/auth/wallStore.ts')).useWallStore],
  ['/setup', async () => (await import('../src/app/pages/setup/setupTokenStore.ts')).useSetupTokenStore],
])('%s#token reads the token when the page loads', async (path, loadStore) => {
  navigate(`${path}#throwaway-token`)
  vi.resetModules()
  expect((await loadStore()).getState().token).toBe('throwaway-token')
  expect(location.pathname + location.hash).toBe(path)
})
