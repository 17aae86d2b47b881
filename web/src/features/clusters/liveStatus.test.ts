import { act, renderHook } from '@testing-library/react'
import { expect, it } from 'vitest'
import { clusterHeader, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useClusterStore, useLastUpdateStore } from './store.ts'
import { useClusterListStore } from './clusterListStore.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { computeLiveStatus, getDataAvailability, useLiveStatus } from './liveStatus.ts'
import { clusterFromView } from './clusterState.ts'

const at = (change: Partial<typeof clusterHeader> = {}) =>
  clusterFromView(buildClusterView('a', [], { header: { ...clusterHeader, ...change } }), 1)

it('is live while messages arrive', () => {
  expect(computeLiveStatus('connected', at(), 19_000)).toBe('live')
})

it('turns stale after two and a half cadences without a message', () => {
  expect(computeLiveStatus('connected', at(), 25_000)).toBe('live')
  expect(computeLiveStatus('connected', at(), 25_001)).toBe('stale')
  expect(computeLiveStatus('connected', at({ cadenceSeconds: 30 }), 74_000)).toBe('live')
})

it('a lost connection is told before anything else', () => {
  expect(computeLiveStatus('reconnecting', at({ blindSince: '2026-01-31T11:00:00Z' }), 90_000)).toBe('reconnecting')
})

it('blind is told while messages arrive, and stale when they do not', () => {
  const blind = at({ blindSince: '2026-01-31T11:00:00Z' })
  expect(computeLiveStatus('connected', blind, 5_000)).toBe('blind')
  expect(computeLiveStatus('connected', blind, 60_000)).toBe('stale')
})

it('before the first answer it waits', () => {
  expect(computeLiveStatus('connected', at({ observedAt: null }), 1_000)).toBe('waiting')
  expect(computeLiveStatus('connected', undefined, 1_000)).toBe('connecting')
})

it('an empty list is believed only when it was read by someone who may', () => {
  const nobody = {
    canSeeNodes: false,
    canSeeGuests: false,
    canSeeStorage: false,
    missing: ['VM.Audit'],
    cure: [],
  }
  expect(getDataAvailability(null, 'canSeeGuests')).toBe('loading')
  expect(getDataAvailability(at({ observedAt: null }), 'canSeeGuests')).toBe('waiting')
  expect(getDataAvailability(at({ observedAt: null, blindSince: '2026-01-31T11:00:00Z' }), 'canSeeGuests')).toBe('blind')
  expect(getDataAvailability(at({ access: nobody }), 'canSeeGuests')).toBe('hidden')
  expect(getDataAvailability(at(), 'canSeeGuests')).toBe('seen')
})

it('an empty list says nothing until the rights were read', () => {
  expect(getDataAvailability(at({ access: null }), 'canSeeGuests')).toBe('waiting')
})

const entry = { key: 'lab', name: 'Lab', paused: true, origin: 'added' } as const

it('a paused cluster is never called live, and without clusters nothing is awaited', () => {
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

it('nothing is awaited of a cluster that the server does not watch, and one added just now is', () => {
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
