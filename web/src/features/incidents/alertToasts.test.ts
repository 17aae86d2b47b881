import { expect, it } from 'vitest'
import type { EventView, Severity } from '../../contract/hubs.gen.ts'
import { type ActiveAlerts, deriveAlertToasts } from './alertToasts.ts'

const now = Date.parse('2026-01-31T12:00:00Z')
let id = 0

const event = (type: string, severity: Severity, change: Partial<EventView> = {}): EventView => ({
  id: ++id,
  at: '2026-01-31T11:59:50Z',
  type,
  severity,
  source: 'monitor',
  actor: null,
  cluster: 'a',
  node: null,
  target: null,
  summary: type,
  data: null,
  correlation: null,
  ...change,
})
const derive = (events: readonly EventView[], active: ActiveAlerts = new Map()) =>
  deriveAlertToasts(events, active, (key) => key.toUpperCase(), now)

it('shows errors, but not warnings or information', () => {
  const { shown } = derive([
    event('guest.started', 'info'),
    event('guest.stopped', 'warning'),
    event('task.failed', 'error', { node: 'pve1' }),
  ])
  expect(shown).toMatchObject([{ text: 'task.failed', severity: 'error', subject: 'A · pve1', count: 1 }])
})

it('links an incident of a backup server to its tab, because it has no cluster', () => {
  const { shown } = derive([event('incident.opened', 'warning', { cluster: '_pbs', correlation: 'i1' })])
  expect(shown).toMatchObject([{ subject: '', href: '/backups/servers' }])
})

it('merges problems of one kind and counts them', () => {
  const active: ActiveAlerts = new Map()
  const offline = (n: number) => event('node.offline', 'critical', { target: `node/pve${n}` })
  derive([offline(0)], active)
  const { shown } = derive(
    Array.from({ length: 39 }, (_, i) => offline(i + 1)),
    active,
  )
  expect(shown).toMatchObject([{ id: 'node.offline a', count: 40 }])
})

it('keeps clusters apart', () => {
  const { shown } = derive([
    event('cluster.blind', 'critical'),
    event('cluster.blind', 'critical', { cluster: 'b' }),
  ])
  expect(shown.map((alert) => alert.id)).toEqual(['cluster.blind a', 'cluster.blind b'])
})

it('dismisses a toast when all its problems have ended', () => {
  const active: ActiveAlerts = new Map()
  const node = (type: string, severity: Severity, name: string) =>
    event(type, severity, { node: name, target: `node/${name}` })
  derive([node('node.offline', 'critical', 'pve1'), node('node.offline', 'critical', 'pve2')], active)
  // A node that had no toast dismisses nothing when it returns.
  expect(derive([node('node.online', 'info', 'pve3')], active)).toEqual({ shown: [], resolvedIds: [] })
  const partial = derive([node('node.online', 'info', 'pve2')], active)
  expect(partial.resolvedIds).toEqual([])
  expect(partial.shown).toMatchObject([{ subject: 'A · pve1', count: 1 }])
  expect(derive([node('node.online', 'info', 'pve2')], active).resolvedIds).toEqual([])
  expect(derive([node('node.online', 'info', 'pve1')], active).resolvedIds).toEqual(['node.offline a'])
})

it('ignores old events replayed after a reconnect', () => {
  expect(derive([event('task.failed', 'error', { at: '2026-01-31T11:00:00Z' })]).shown).toEqual([])
})

it('links to the guest or node', () => {
  const { shown } = derive([
    event('guest.ha', 'error', { node: 'pve1', target: 'guest/100' }),
    event('node.offline', 'critical', { node: 'pve 1', target: 'node/pve 1' }),
    event('cluster.blind', 'critical'),
    event('events.damaged', 'critical', { cluster: null }),
  ])
  expect(shown.map((alert) => alert.href)).toEqual([
    '/c/a/guest/100',
    '/c/a/node/pve%201',
    '/c/a/activity',
    null,
  ])
})

it('replaces a cluster event with its incident and links to it', () => {
  const active: ActiveAlerts = new Map()
  const source = { target: 'node/pve1', node: 'pve1' }
  derive([event('node.offline', 'critical', source)], active)
  const data = { kind: 'node-offline', cause: null }
  const opened = derive(
    [event('incident.opened', 'critical', { ...source, data, correlation: 'i1' })],
    active,
  )
  expect(opened.shown).toMatchObject([{ id: 'node.offline a', count: 1, href: '/c/a/incidents/i1' }])
  const resolved = derive(
    [event('incident.resolved', 'info', { ...source, data, correlation: 'i1' })],
    active,
  )
  expect(resolved).toEqual({ shown: [], resolvedIds: ['node.offline a'] })
})

it('shows an incident with warning severity, but not an alert caused by another', () => {
  const crash = { kind: 'guest-crashed', cause: null }
  const { shown } = derive([
    event('incident.opened', 'warning', { target: 'guest/104', data: crash, correlation: 'i2' }),
    event('alert.raised', 'critical', { target: 'guest/105', data: { ...crash, cause: 'a1' } }),
  ])
  expect(shown).toMatchObject([{ severity: 'error', href: '/c/a/incidents/i2' }])
})
