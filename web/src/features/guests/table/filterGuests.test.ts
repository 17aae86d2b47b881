import { expect, it } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { formatGuestCounts } from '../../clusters/resources/guestFacts.ts'
import { filterGuests, type GuestFilter, getFilterOptions, NO_FILTER } from './filterGuests.ts'
import { buildGuestRows, countRows, getGrouping } from './guestRows.ts'

const guests = [
  buildGuest(104, { name: 'gone', missing: true }),
  buildGuest(101, { name: 'web-10', tags: ['prod'], pool: 'shop' }),
  buildGuest(102, { name: 'web-9', node: 'pve2', tags: ['test'] }),
  buildGuest(103, { name: 'db', type: 'container', status: 'stopped' }),
  buildGuest(900, { name: 'base', status: 'stopped', template: true }),
]
const cluster = clusterFromView(buildClusterView('lab', guests), 1)
const addresses = {
  lab: {
    102: { vmid: 102, addresses: ['192.0.2.7'], reason: null },
    103: { vmid: 103, addresses: ['192.0.2.8'], reason: null },
  },
}
const rows = buildGuestRows([cluster], [], addresses)
const filter = (changes: Partial<GuestFilter>) => filterGuests(rows, { ...NO_FILTER, ...changes })
const ids = (changes: Partial<GuestFilter>) => filter(changes).map(({ guest }) => guest.vmid)

it('searches name, ID, node and tag for every word', () => {
  expect(ids({ q: 'WEB' })).toEqual([101, 102])
  expect(ids({ q: '103' })).toEqual([103])
  expect(ids({ q: 'web pve2' })).toEqual([102])
  expect(ids({ q: 'prod' })).toEqual([101])
  expect(ids({ q: 'nothing' })).toEqual([])
})

it('searches the addresses of running guests only', () => {
  expect(ids({ q: '192.0.2' })).toEqual([102])
})

it('combines the status, node, type, pool and tag filters', () => {
  expect(ids({ status: 'missing' })).toEqual([104])
  expect(ids({ node: 'pve2', type: 'vm' })).toEqual([102])
  expect(ids({ pool: 'shop' })).toEqual([101])
  expect(ids({ tag: 'prod', status: 'stopped' })).toEqual([])
})

it('does not list a missing guest as running or a template as stopped', () => {
  expect(ids({ status: 'running' })).toEqual([101, 102])
  expect(ids({ status: 'stopped' })).toEqual([103])
})

it('offers the values that occur', () => {
  expect(getFilterOptions(rows)).toEqual({
    status: ['missing', 'running', 'stopped', 'template'],
    node: ['pve1', 'pve2'],
    pool: ['shop'],
    tag: ['prod', 'test'],
  })
})

it('counts and groups templates apart from guests', () => {
  const total = countRows(rows)
  expect(formatGuestCounts(total, total)).toBe('4 guests, 2 running, 1 template')
  expect(formatGuestCounts(countRows(filter({ node: 'pve2' })), total)).toBe('1 of 4 guests, 1 running')
  const byPool = getGrouping('pool', false)
  expect(rows.map((row) => byPool?.(row))).toEqual(['shop', 'No pool', 'No pool', 'No pool', 'Templates'])
})

it('reuses the row of an unchanged guest', () => {
  expect(buildGuestRows([cluster], [], addresses)[1]).toBe(rows[1])
})
