import { act, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest, buildGuests } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders as render } from '../../../tests/support/render.tsx'
import { openActionDialog } from '../../features/actions/dialogStore.ts'
import { useSessionStore } from '../../features/auth/store.ts'
import { clusterFromView } from '../../features/clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../features/clusters/store.ts'
import { fuzzySearch } from '../../lib/fuzzy.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import { useOverlayStore } from '../overlayStore.ts'
import CommandPalette from './CommandPalette.tsx'
import { buildPaletteEntries } from './entries.ts'

const buildCluster = (key: string, name: string, guests = [buildGuest(100, { name: 'web' })]) =>
  clusterFromView(buildClusterView(key, guests, { header: { ...buildClusterView(key, []).header, name } }), 1)

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  useOverlayStore.setState({ open: 'palette', typed: '' })
  useSessionStore.setState({ status: 'signedIn', role: 'viewer' })
  navigate('/')
  mockFetch({})
})

afterEach(() => vi.unstubAllGlobals())

vi.mock('../../features/actions/dialogStore.ts')

const field = () => screen.getByRole('combobox')
const options = () => screen.getAllByRole('option').map((row) => row.textContent)
const type = (value: string) => act(() => fireEvent.change(field(), { target: { value } }))

/** Makes the server's index return these results for a text. */
const mockIndex = (text: string, ...results: readonly Record<string, string | number>[]) =>
  mockFetch({
    [`GET /api/search?text=${encodeURIComponent(text)}&limit=8`]: {
      status: 200,
      body: results.map((result) => ({ id: result.link, summary: '', score: 0.8, ...result })),
    },
  })

const toolResult = (id: string, title: string) => ({ kind: 'tool', id, title, link: `/tools/${id}` })

it('distinguishes guests with the same name, and opens the selected one on Enter', () => {
  setCluster(buildCluster('east', 'East'))
  setCluster(buildCluster('west', 'West'))
  render(<CommandPalette />)
  type('web')
  expect(options().slice(0, 2)).toEqual([
    expect.stringContaining('web (100)pve1 · East'),
    expect.stringContaining('web (100)pve1 · West'),
  ])
  fireEvent.keyDown(field(), { key: 'ArrowDown' })
  expect(field().getAttribute('aria-activedescendant')).toBe('palette-1')
  expect(screen.getAllByRole('option')[1]?.getAttribute('aria-selected')).toBe('true')
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(usePathname.getState().path).toBe('/c/west/guest/100')
  expect(useOverlayStore.getState().open).toBeNull()
})

it('offers no entry twice', () => {
  setCluster(buildCluster('east', 'East'))
  const ids = buildPaletteEntries(Object.values(useClusterStore.getState().clusters), 'admin').map(
    ({ id }) => id,
  )
  expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([])
})

it('starts with the text that was typed while it loaded', () => {
  setCluster(buildCluster('east', 'East'))
  useOverlayStore.setState({ open: 'palette', typed: 'web' })
  render(<CommandPalette />)
  expect((field() as HTMLInputElement).value).toBe('web')
  expect(options()[0]).toContain('web')
})

it('wraps around with the arrow keys', () => {
  setCluster(buildCluster('east', 'East'))
  render(<CommandPalette />)
  type('web')
  fireEvent.keyDown(field(), { key: 'ArrowUp' })
  const last = screen.getAllByRole('option').length - 1
  expect(field().getAttribute('aria-activedescendant')).toBe(`palette-${last}`)
})

it('reports when there are no results', async () => {
  mockIndex('zzzzqqq')
  setCluster(buildCluster('east', 'East'))
  render(<CommandPalette />)
  type('zzzzqqq')
  expect(screen.getByRole('status').textContent).toBe('Searching…')
  await screen.findByText('No results')
  expect(screen.getByRole('status').textContent).toBe('No results')
  expect(field().getAttribute('aria-activedescendant')).toBeNull()
})

it('matches words in any order, prefers titles and allows missing letters', () => {
  const all = ['database-eu-1', 'web-db', 'db', 'adobe'].map((title) => ({ title }))
  const find = (query: string) =>
    fuzzySearch(all, query, 9, ({ title }) => [title, '']).map(({ title }) => title)
  expect(find('db')).toEqual(['db', 'web-db', 'adobe', 'database-eu-1'])
  expect(find('1 data')).toEqual(['database-eu-1'])
  expect(find('adb')).toEqual(['adobe'])
})

it('shows only the best matches of 5,000 guests', () => {
  setCluster(buildCluster('east', 'East', buildGuests(5_000)))
  render(<CommandPalette />)
  type('guest-5')
  expect(screen.getAllByRole('option')).toHaveLength(30)
  type('guest-5099')
  expect(options()[0]).toContain('guest-5099 (5099)')
})

it('offers pages and commands', () => {
  const titles = buildPaletteEntries([buildCluster('east', 'East')], 'viewer').map((entry) => entry.title)
  expect(titles).toContain('Activity')
  expect(titles).toContain('Sign out')
})

it.each([
  ['create', { kind: 'createVm', cluster: 'east' }],
  ['new container', { kind: 'createContainer', cluster: 'east' }],
  ['migrate', { kind: 'migrate', cluster: 'east', vmid: 100 }],
  ['migrate guest-399', { kind: 'migrate', cluster: 'east', vmid: 399 }],
])('opens a dialog for "%s"', (query, dialog) => {
  useSessionStore.setState({ role: 'operator' })
  setCluster(buildCluster('east', 'East', buildGuests(300)))
  render(<CommandPalette />)
  type(query)
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(openActionDialog).toHaveBeenLastCalledWith(dialog)
})

it('offers a viewer pages but no actions', () => {
  setCluster(buildCluster('east', 'East'))
  render(<CommandPalette />)
  type('migrate')
  expect(screen.queryByText(/^Migrate/)).toBeNull()
  type('backups')
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(usePathname.getState().path).toBe('/c/east/backups')
})

it('opens a setting that the index finds, and drops the result when the query changes', async () => {
  mockIndex('quiet hours', {
    kind: 'setting',
    title: 'Settings: Notifications',
    link: '/settings/notifications',
  })
  render(<CommandPalette />)
  type('quiet hours')
  await screen.findByText('Settings: Notifications')
  type('quiet hours zzz')
  expect(screen.queryByRole('option')).toBeNull()
  type('quiet hours')
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(usePathname.getState().path).toBe('/settings/notifications')
})

it('opens the dialog of a tool for the guest that the query names', async () => {
  useSessionStore.setState({ role: 'operator' })
  setCluster(buildCluster('east', 'East'))
  mockIndex('give {guest} more ram', toolResult('update_guest', 'Update guest'), {
    ...toolResult('get_capacity', 'Get capacity'),
    score: 0.4,
  })
  render(<CommandPalette />)
  type('give web more RAM')
  const title = await screen.findByText('Change guest settings…')
  expect(options()).toEqual([expect.stringContaining('web (100)')])
  fireEvent.click(title)
  expect(openActionDialog).toHaveBeenLastCalledWith({ kind: 'edit', cluster: 'east', vmid: 100 })
})

it('opens the filled-in form of a tool without a dialog, if it fits the guest', async () => {
  setCluster(buildCluster('east', 'East', [buildGuest(100, { name: 'web', type: 'vm' })]))
  const results = [toolResult('stop_container', 'Stop container'), toolResult('stop_vm', 'Stop VM')]
  const requests = mockIndex('kill {guest}', ...results)
  render(<CommandPalette />)
  type('kill 100')
  await screen.findByText('Stop VM…')
  expect(options()).toEqual([expect.stringContaining('Stop VM…')])
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(location.pathname + location.search).toBe('/tools/stop_vm?cluster=east&guest=100')
  expect(requests.map(({ method }) => method)).toEqual(['GET'])
})

it('keeps its own results and reports it when the index fails', async () => {
  mockFetch({ 'GET /api/search?text=sign&limit=8': problemResponse(503, 'UNAVAILABLE', 'Unavailable.') })
  render(<CommandPalette />)
  type('sign')
  await screen.findByText(/^Cannot search/)
  expect(options()[0]).toContain('Sign out')
})
