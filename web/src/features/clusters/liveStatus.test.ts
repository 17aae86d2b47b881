import { act, renderHook } from '@testing-library/react'
import { expect, it } from 'vitest'
import { buildClusterView, clusterHeader } from '../../../tests/support/clusterFixtures.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { clusterFromView } from './clusterState.ts'
import { computeLiveStatus, getDataAvailability, useLiveStatus } from './liveStatus.ts'
import { useClusterStore, useLastUpdateStore } from './store.ts'

const buildCluster = (change: Partial<typeof clusterHeader> = {}) =>
  clusterFromView(buildClusterView('a', [], { header: { ...clusterHeader, ...change } }), 1)

it('is live while messages arrive', () => {
  expect(computeLiveStatus('connected', buildCluster(), 19_000)).toBe('live')
})

it('turns stale after two and a half cadences without a message', () => {
  expect(computeLiveStatus('connected', buildCluster(), 25_000)).toBe('live')
  expect(computeLiveStatus('connected', buildCluster(), 25_001)).toBe('stale')
  expect(computeLiveStatus('connected', buildCluster({ cadenceSeconds: 30 }), 74_000)).toBe('live')
})

it('reports a lost connection first', () => {
  expect(
    computeLiveStatus('reconnecting', buildCluster({ unreachableSince: '2026-01-31T11:00:00Z' }), 90_000),
  ).toBe('reconnecting')
})

it('is unreachable while messages arrive, and stale when they stop', () => {
  const unreachable = buildCluster({ unreachableSince: '2026-01-31T11:00:00Z' })
  expect(computeLiveStatus('connected', unreachable, 5_000)).toBe('unreachable')
  expect(computeLiveStatus('connected', unreachable, 60_000)).toBe('stale')
})

it('waits for the first response', () => {
  expect(computeLiveStatus('connected', buildCluster({ observedAt: null }), 1_000)).toBe('waiting')
  expect(computeLiveStatus('connected', undefined, 1_000)).toBe('connecting')
})

it('trusts an empty list only if the token may read it', () => {
  const noAccess = {
    canSeeNodes: false,
    canSeeGuests: false,
    canSeeStorage: false,
    missing: ['VM.Audit'],
    fixCommands: [],
  }
  expect(getDataAvailability(null, 'canSeeGuests')).toBe('loading')
  expect(getDataAvailability(buildCluster({ observedAt: null }), 'canSeeGuests')).toBe('waiting')
  expect(
    getDataAvailability(
      buildCluster({ observedAt: null, unreachableSince: '2026-01-31T11:00:00Z' }),
      'canSeeGuests',
    ),
  ).toBe('unreachable')
  expect(getDataAvailability(buildCluster({ access: noAccess }), 'canSeeGuests')).toBe('hidden')
  expect(getDataAvailability(buildCluster(), 'canSeeGuests')).toBe('seen')
})

it('does not trust an empty list until the privileges are known', () => {
  expect(getDataAvailability(buildCluster({ access: null }), 'canSeeGuests')).toBe('waiting')
})

const entry = { key: 'lab', name: 'Lab', paused: true, origin: 'added' } as const

it('is paused for a paused cluster and idle without clusters', () => {
  useConnectionStore.setState({ status: 'connected' })
  useClusterStore.setState({ clusters: { lab: clusterFromView(buildClusterView('lab', []), 1) } })
  useLastUpdateStore.setState({ receivedAt: { lab: useClockStore.getState().now } })
  useClusterListStore.setState({ list: [{ ...entry, paused: false }] })
  const { result } = renderHook(() => useLiveStatus('lab'))
  expect(result.current).toBe('live')
  act(() => useClusterListStore.setState({ list: [entry] }))
  expect(result.current).toBe('paused')
  act(() => useClusterListStore.setState({ list: [] }))
  expect(result.current).toBe('idle')
  act(() => useConnectionStore.setState({ status: 'reconnecting' }))
  expect(result.current).toBe('reconnecting')
})

it('is idle for an unknown cluster and connecting for a new one', () => {
  useConnectionStore.setState({ status: 'connected' })
  useClusterStore.setState({ clusters: {} })
  useClusterListStore.setState({ list: null })
  const { result } = renderHook(() => useLiveStatus('elsewhere'))
  expect(result.current).toBe('connecting')
  act(() => useClusterListStore.setState({ list: [{ ...entry, key: 'lab', paused: false }] }))
  expect(result.current).toBe('idle')
  act(() => useClusterListStore.setState({ list: [{ ...entry, key: 'elsewhere', paused: false }] }))
  expect(result.current).toBe('connecting')
})
