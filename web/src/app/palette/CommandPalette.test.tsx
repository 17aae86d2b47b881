import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { buildGuest, buildGuests, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { fuzzySearch } from '../../lib/fuzzy.ts'
import { setCluster, useClusterStore } from '../../features/clusters/store.ts'
import { navigate, useLocation } from '../../lib/navigation.ts'
import { clusterFromView } from '../../features/clusters/clusterState.ts'
import { useOverlayStore } from '../overlayStore.ts'
import { useSessionStore } from '../../features/auth/store.ts'
import { buildPaletteEntries } from './entries.ts'
import CommandPalette from './CommandPalette.tsx'

const named = (key: string, name: string, guests = [buildGuest(100, { name: 'web' })]) =>
  clusterFromView(buildClusterView(key, guests, { header: { ...buildClusterView(key, []).header, name } }), 1)

beforeEach(() => {
  useClusterStore.setState({ clusters: {} })
  useOverlayStore.setState({ open: 'palette', typed: '' })
  useSessionStore.setState({ status: 'signedIn', role: 'viewer' })
  navigate('/')
})

afterEach(cleanup)

const field = () => screen.getByRole('combobox')
const options = () => screen.getAllByRole('option').map((row) => row.textContent)
const type = (value: string) => act(() => fireEvent.change(field(), { target: { value } }))

it('the same name in two clusters is told apart, and Enter goes to the chosen one', () => {
  setCluster(named('east', 'East'))
  setCluster(named('west', 'West'))
  render(<CommandPalette />)
  type('web')
  expect(options().slice(0, 2)).toEqual([
    expect.stringContaining('100 · pve1 · East'),
    expect.stringContaining('100 · pve1 · West'),
  ])
  fireEvent.keyDown(field(), { key: 'ArrowDown' })
  expect(field().getAttribute('aria-activedescendant')).toBe('palette-1')
  expect(screen.getAllByRole('option')[1]?.getAttribute('aria-selected')).toBe('true')
  fireEvent.keyDown(field(), { key: 'Enter' })
  expect(useLocation.getState().path).toBe('/c/west/guest/100')
  expect(useOverlayStore.getState().open).toBeNull()
})

it('nothing is offered twice', () => {
  setCluster(named('east', 'East'))
  const offered = buildPaletteEntries(Object.values(useClusterStore.getState().clusters), 'admin').map(
    ({ id, go }) => `${id} ${go}`,
  )
  expect(offered.filter((one, i) => offered.indexOf(one) !== i)).toEqual([])
})

it('begins with what was typed before it was there', () => {
  setCluster(named('east', 'East'))
  useOverlayStore.setState({ open: 'palette', typed: 'web' })
  render(<CommandPalette />)
  expect((field() as HTMLInputElement).value).toBe('web')
  expect(options()[0]).toContain('web')
})

it('the arrows go round', () => {
  setCluster(named('east', 'East'))
  render(<CommandPalette />)
  type('web')
  fireEvent.keyDown(field(), { key: 'ArrowUp' })
  const last = screen.getAllByRole('option').length - 1
  expect(field().getAttribute('aria-activedescendant')).toBe(`palette-${last}`)
})

it('what nothing is called says so', () => {
  setCluster(named('east', 'East'))
  render(<CommandPalette />)
  type('zzzzqqq')
  expect(screen.getByRole('status').textContent).toBe('Nothing is called so.')
  expect(field().getAttribute('aria-activedescendant')).toBeNull()
})

it('words are found in any order, in the title first, also with letters left out', () => {
  const all = ['database-eu-1', 'web-db', 'db', 'adobe'].map((title) => ({ title }))
  const find = (query: string) => fuzzySearch(all, query, 9, ({ title }) => [title, '']).map(({ title }) => title)
  expect(find('db')).toEqual(['db', 'web-db', 'adobe', 'database-eu-1'])
  expect(find('1 data')).toEqual(['database-eu-1'])
  expect(find('adb')).toEqual(['adobe'])
})

it('of 5 000 guests only the closest are shown', () => {
  setCluster(named('east', 'East', buildGuests(5_000)))
  render(<CommandPalette />)
  type('guest-5')
  expect(screen.getAllByRole('option')).toHaveLength(30)
  type('guest-5099')
  expect(options()[0]).toContain('5099 · pve1')
})

it('pages and commands are offered beside what the clusters hold', () => {
  const titles = buildPaletteEntries([named('east', 'East')], 'viewer').map((entry) => entry.title)
  expect(titles).toContain('Feed')
  expect(titles).toContain('Sign out')
})
