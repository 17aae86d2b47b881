import { describe, expect, it } from 'vitest'
import { buildDelta, buildGuest, clusterHeader, buildGuests, buildNode, buildGuestNumbers, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { applyDelta, clusterFromView } from './clusterState.ts'

const big = () => clusterFromView(buildClusterView('a', buildGuests(5_000)), 1)
const fifty = Array.from({ length: 50 }, (_, i) => 100 + i * 100)

describe('a delta', () => {
  it('of 50 numbers among 5 000 guests replaces 50 rows and no other', () => {
    const old = big()
    const next = applyDelta(old, buildDelta({ guestNumbers: buildGuestNumbers(fifty, 437) }), 2)
    const changed = [...next.guests.values()].filter((row) => row !== old.guests.get(row.vmid))
    expect(changed.map((row) => row.vmid)).toEqual(fifty)
    expect(next.guests.size).toBe(5_000)
  })

  it('scales columns and keeps -1 as unknown', () => {
    const next = applyDelta(big(), buildDelta({ guestNumbers: buildGuestNumbers([100], 437) }), 2).guests.get(100)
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

  it('without rows of a kind keeps the whole map of that kind', () => {
    const old = big()
    const next = applyDelta(old, buildDelta({ nodes: [buildNode('pve2', { status: 'offline', cpu: null })] }), 2)
    expect(next.guests).toBe(old.guests)
    expect(next.storages).toBe(old.storages)
    expect(next.nodes.get('pve1')).toBe(old.nodes.get('pve1'))
    expect(next.nodes.get('pve2')?.status).toBe('offline')
  })

  it('adds, replaces and removes rows', () => {
    const old = clusterFromView(buildClusterView('a', [buildGuest(1), buildGuest(2), buildGuest(3)]), 1)
    const change = buildDelta({ guests: [buildGuest(2, { status: 'stopped' }), buildGuest(4)], removedGuests: [3] })
    const next = applyDelta(old, change, 2)
    expect([...next.guests.keys()].sort()).toEqual([1, 2, 4])
    expect(next.guests.get(2)?.status).toBe('stopped')
    expect(next.guests.get(1)).toBe(old.guests.get(1))
  })

  it('ignores numbers of a guest that is not known', () => {
    const old = clusterFromView(buildClusterView('a', [buildGuest(1)]), 1)
    expect([...applyDelta(old, buildDelta({ guestNumbers: buildGuestNumbers([9], 1) }), 2).guests.keys()]).toEqual([1])
  })

  it('moves the time of observation even when nothing else changed', () => {
    const old = big()
    const next = applyDelta(old, buildDelta({}), 2)
    expect(next.header).toEqual({ ...clusterHeader, observedAt: '2026-01-31T12:00:10Z' })
    expect(next).toMatchObject({ sequence: 2 })
    expect(next.guests).toBe(old.guests)
  })
})
