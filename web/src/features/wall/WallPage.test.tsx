import { act, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import { useVersionStore } from '../../lib/version/versionStore.ts'
import { useSessionStore } from '../auth/store.ts'
import { useWallStore } from '../auth/wallStore.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { markClusterUpdated, setCluster, useClusterStore } from '../clusters/store.ts'
import { useGateStore } from '../safety/store.ts'
import WallPage from './WallPage.tsx'

const version = vi.hoisted(() => ({ reloadForNewVersion: vi.fn() }))
vi.mock('../../lib/version/versionLive.ts', () => version)
// The test DOM has no canvas.
vi.mock('../overview/globe/GlobeView.tsx', () => ({ GlobeView: () => null }))

const path = () => usePathname.getState().path

beforeEach(() => {
  version.reloadForNewVersion.mockReset()
  mockFetch({})
  useVersionStore.setState({ updateAvailable: false, chunkLoadFailed: false })
  navigate('/wall', true)
  useConnectionStore.setState({ status: 'connected' })
  useSessionStore.setState({ status: 'signedIn', user: 'hall', role: 'viewer', wall: true })
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
  markClusterUpdated('lab')
})
afterEach(() => {
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
  useGateStore.setState({ breakGlassSessions: [] })
})

it('reloads automatically for a new version', () => {
  renderWithProviders(<WallPage />)
  expect(version.reloadForNewVersion).not.toHaveBeenCalled()
  act(() => useVersionStore.setState({ updateAvailable: true }))
  expect(version.reloadForNewVersion).toHaveBeenCalledOnce()
})

it('Escape returns a user to the dashboard, but not a wall display', () => {
  const { unmount } = renderWithProviders(<WallPage />)
  fireEvent.keyDown(document, { key: 'Escape' })
  expect(path()).toBe('/wall')
  unmount()
  useSessionStore.setState({ user: 'ada', wall: false })
  renderWithProviders(<WallPage />)
  fireEvent.keyDown(document, { key: 'a' })
  expect(path()).toBe('/wall')
  fireEvent.keyDown(document, { key: 'Escape' })
  expect(path()).toBe('/')
})

it('tells a user who opened a link that they are still signed in', () => {
  useSessionStore.setState({ user: 'ada', wall: false })
  useWallStore.setState({ token: 'link-token' })
  renderWithProviders(<WallPage />)
  expect(screen.getByText('This browser is still signed in as ada')).toBeTruthy()
  fireEvent.click(screen.getByRole('link', { name: 'Open dashboard' }))
  expect(useWallStore.getState().token).toBeNull()
})

it('lets a wall display sign out', async () => {
  mockFetch({ 'POST /api/auth/logout': { status: 204 } })
  renderWithProviders(<WallPage />)
  fireEvent.click(screen.getByRole('button', { name: 'Sign out' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Sign out display' }))
  expect(await screen.findByRole('link', { name: 'Sign in with an account' })).toBeTruthy()
})

it('explains that the display’s access has ended', () => {
  useSessionStore.setState({ status: 'signedOut', user: null, role: null, wall: false, expired: true })
  renderWithProviders(<WallPage />)
  expect(screen.getByText('Its access has expired or was revoked.')).toBeTruthy()
})

it('shows a banner while break-glass is active', () => {
  const until = new Date(Date.now() + 60_000).toISOString()
  useGateStore.setState({
    breakGlassSessions: [{ user: 'ada', reason: 'the door is stuck', until, isOwnSession: false }],
  })
  renderWithProviders(<WallPage />)
  expect(screen.getByText(/ada’s actions run without approval/).textContent).toContain('the door is stuck')
  act(() => useGateStore.setState({ breakGlassSessions: [] }))
  expect(screen.queryByText(/Break-glass is active/)).toBeNull()
})
