import { describe, expect, it } from 'vitest'
import {
  buildClusterView,
  buildDelta,
  buildGuest,
  buildGuestNumbers,
  buildGuests,
  buildNode,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { applyDelta, clusterFromView } from './clusterState.ts'

const largeCluster = () => clusterFromView(buildClusterView('a', buildGuests(5_000)), 1)
const changedIds = Array.from({ length: 50 }, (_, i) => 100 + i * 100)

describe('applyDelta', () => {
  it('replaces only the 50 changed rows of 5,000 guests', () => {
    const previous = largeCluster()
    const next = applyDelta(previous, buildDelta({ guestNumbers: buildGuestNumbers(changedIds, 437) }), 2)
    const changed = [...next.guests.values()].filter((row) => row !== previous.guests.get(row.vmid))
    expect(changed.map((row) => row.vmid)).toEqual(changedIds)
    expect(next.guests.size).toBe(5_000)
  })

  it('scales columns and keeps -1 as unknown', () => {
    const next = applyDelta(
      largeCluster(),
      buildDelta({ guestNumbers: buildGuestNumbers([100], 437) }),
      2,
    ).guests.get(100)
    expect(next).toMatchObject({
      cpu: 0.437,
      memory: 2 ** 31,
      memoryHost: null,
      disk: null,
      netIn: 1_000,
      netOut: null,
    })
    expect(next?.diskRead).toBe(0)
  })

  it('keeps the maps that the delta does not change', () => {
    const previous = largeCluster()
    const next = applyDelta(
      previous,
      buildDelta({ nodes: [buildNode('pve2', { status: 'offline', cpu: null })] }),
      2,
    )
    expect(next.guests).toBe(previous.guests)
    expect(next.storages).toBe(previous.storages)
    expect(next.nodes.get('pve1')).toBe(previous.nodes.get('pve1'))
    expect(next.nodes.get('pve2')?.status).toBe('offline')
  })

  it('adds, replaces and removes rows', () => {
    const previous = clusterFromView(buildClusterView('a', [buildGuest(1), buildGuest(2), buildGuest(3)]), 1)
    const change = buildDelta({
      guests: [buildGuest(2, { status: 'stopped' }), buildGuest(4)],
      removedGuests: [3],
    })
    const next = applyDelta(previous, change, 2)
    expect([...next.guests.keys()].sort()).toEqual([1, 2, 4])
    expect(next.guests.get(2)?.status).toBe('stopped')
    expect(next.guests.get(1)).toBe(previous.guests.get(1))
  })

  it('ignores metrics of an unknown guest', () => {
    const previous = clusterFromView(buildClusterView('a', [buildGuest(1)]), 1)
    expect([
      ...applyDelta(previous, buildDelta({ guestNumbers: buildGuestNumbers([9], 1) }), 2).guests.keys(),
    ]).toEqual([1])
  })

  it('updates the observation time even if nothing else changed', () => {
    const previous = largeCluster()
    const next = applyDelta(previous, buildDelta({}), 2)
    expect(next.header).toEqual({ ...clusterHeader, observedAt: '2026-01-31T12:00:10Z' })
    expect(next).toMatchObject({ sequence: 2 })
    expect(next.guests).toBe(previous.guests)
  })
})
