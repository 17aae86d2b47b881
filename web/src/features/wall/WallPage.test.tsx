import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { buildGuest, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { markClusterUpdated, setCluster, useClusterStore } from '../clusters/store.ts'
import { useGateStore } from '../approvals/store.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { useLocation } from '../../lib/navigation.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { useSessionStore } from '../auth/store.ts'
import { useVersionStore } from '../../lib/versionStore.ts'
import WallPage from './WallPage.tsx'

const version = vi.hoisted(() => ({ moveOn: vi.fn() }))
vi.mock('../../lib/versionLive.ts', () => version)
// Canvas is the browser's.
vi.mock('../../panels/globe/draw.ts', () => ({ draw: () => {}, palette: () => ({}) }))

const path = () => useLocation.getState().path

beforeEach(() => {
  version.moveOn.mockReset()
  mockFetch({})
  useVersionStore.setState({ updateAvailable: false, chunkLoadFailed: false })
  useLocation.setState({ path: '/wall' })
  useConnectionStore.setState({ status: 'connected' })
  useSessionStore.setState({ status: 'signedIn', user: 'hall', role: 'viewer', wall: true })
  setCluster(clusterFromView(buildClusterView('lab', [buildGuest(100)]), 1))
  markClusterUpdated('lab')
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
  useGateStore.setState({ breakGlassSessions: [] })
})

it('a display takes up the server’s newer page by itself', () => {
  render(<WallPage />)
  expect(version.moveOn).not.toHaveBeenCalled()
  act(() => useVersionStore.setState({ updateAvailable: true }))
  expect(version.moveOn).toHaveBeenCalledOnce()
})

it('Escape leads whoever is signed in by name back to the screen, and a display nowhere', () => {
  const { unmount } = render(<WallPage />)
  fireEvent.keyDown(document, { key: 'Escape' })
  expect(path()).toBe('/wall')
  unmount()
  useSessionStore.setState({ user: 'ada', wall: false })
  render(<WallPage />)
  fireEvent.keyDown(document, { key: 'a' })
  expect(path()).toBe('/wall')
  fireEvent.keyDown(document, { key: 'Escape' })
  expect(path()).toBe('/')
})

it('a display that is shut out says so', () => {
  useSessionStore.setState({ status: 'signedOut', user: null, role: null, wall: false, expired: true })
  render(<WallPage />)
  expect(screen.getByText('Its access has ended.')).toBeTruthy()
})

it('a display says that somebody broke the glass, for as long as it lasts', () => {
  const until = new Date(Date.now() + 60_000).toISOString()
  useGateStore.setState({ breakGlassSessions: [{ user: 'ada', reason: 'the door is stuck', until, yours: false }] })
  render(<WallPage />)
  expect(screen.getByText(/ada’s RED and ORANGE calls/).textContent).toContain('the door is stuck')
  act(() => useGateStore.setState({ breakGlassSessions: [] }))
  expect(screen.queryByText(/The glass is broken/)).toBeNull()
})
