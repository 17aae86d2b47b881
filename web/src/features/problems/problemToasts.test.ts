import { expect, it } from 'vitest'
import type { EventView, Severity } from '../../contract/hubs.gen.ts'
import { createToastState, deriveProblemToasts } from './problemToasts.ts'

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
const derive = (events: readonly EventView[], active = createToastState()) =>
  deriveProblemToasts(events, active, (key) => key.toUpperCase(), now)

it('shows errors, but not warnings or information', () => {
  const { shown } = derive([
    event('guest.started', 'info'),
    event('guest.stopped', 'warning'),
    event('task.failed', 'error', { node: 'pve1' }),
  ])
  expect(shown).toMatchObject([{ text: 'task.failed', severity: 'error', subject: 'A · pve1', count: 1 }])
})

it('links a problem of a backup server without a cluster', () => {
  const { shown } = derive([event('incident.opened', 'warning', { cluster: '_pbs', correlation: 'i1' })])
  expect(shown).toMatchObject([{ subject: '', href: '/problems/i1' }])
})

it('merges problems of one kind and counts them', () => {
  const active = createToastState()
  const offline = (n: number) => event('node.offline', 'critical', { target: `node/pve${n}` })
  derive([offline(0)], active)
  const { shown } = derive(
    Array.from({ length: 39 }, (_, i) => offline(i + 1)),
    active,
  )
  expect(shown).toMatchObject([{ id: 'node.offline a', count: 40 }])
})

it('keeps naming the problem when its incident is escalated', () => {
  const fault = { target: 'node/pve1', data: { kind: 'node-offline', problemId: 'p1' } }
  const { shown } = derive([
    event('alert.raised', 'critical', { ...fault, summary: 'pve1 is offline.' }),
    event('incident.escalated', 'critical', { ...fault, summary: 'pve1: Jarvis has no automatic fix.' }),
  ])
  expect(shown).toMatchObject([{ text: 'pve1 is offline.', count: 1 }])
})

it('keeps clusters apart', () => {
  const { shown } = derive([
    event('cluster.blind', 'critical'),
    event('cluster.blind', 'critical', { cluster: 'b' }),
  ])
  expect(shown.map((alert) => alert.id)).toEqual(['cluster.blind a', 'cluster.blind b'])
})

it('dismisses a toast when all its problems have ended', () => {
  const active = createToastState()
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

it('dismisses the announcement of a shutdown when the cluster runs again', () => {
  const active = createToastState()
  derive([event('power.shutting-down', 'critical')], active)
  expect(derive([event('power.summary', 'info')], active).resolvedIds).toEqual(['power.shutting-down a'])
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
  const active = createToastState()
  const source = { target: 'node/pve1', node: 'pve1' }
  derive([event('node.offline', 'critical', source)], active)
  const data = { kind: 'node-offline', cause: null }
  const opened = derive(
    [event('incident.opened', 'critical', { ...source, data, correlation: 'i1' })],
    active,
  )
  expect(opened.shown).toMatchObject([{ id: 'node.offline a', count: 1, href: '/c/a/problems/i1' }])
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
  expect(shown).toMatchObject([{ severity: 'error', href: '/c/a/problems/i2' }])
})

const fault = (type: string, severity: Severity, kind: string, target = 'guest/102') =>
  event(type, severity, { target, data: { kind, cause: null, problemId: 'p1' } })

it('keeps one toast for all faults of a problem, until the last of them ends', () => {
  const state = createToastState()
  const [first] = derive([fault('incident.opened', 'warning', 'guest-crashed')], state).shown
  const { shown } = derive([fault('alert.raised', 'critical', 'guest-flapping')], state)
  expect(shown).toMatchObject([{ id: first?.id, count: 1, severity: 'critical', href: '/c/a/problems/p1' }])
  expect(derive([fault('alert.cleared', 'info', 'guest-crashed')], state).resolvedIds).toEqual([])
  expect(derive([fault('alert.cleared', 'info', 'guest-flapping')], state).resolvedIds).toEqual([first?.id])
})

it('shows a closed toast again only when its problem becomes critical', () => {
  const state = createToastState()
  const showAndClose = (next: EventView) => {
    const { shown } = derive([next], state)
    state.visible.clear()
    return shown.length
  }
  expect(showAndClose(fault('incident.opened', 'warning', 'guest-crashed'))).toBe(1)
  expect(showAndClose(fault('incident.opened', 'warning', 'guest-crashed'))).toBe(0)
  expect(showAndClose(fault('alert.raised', 'critical', 'guest-flapping'))).toBe(1)
  expect(showAndClose(fault('incident.escalated', 'critical', 'guest-flapping'))).toBe(0)
})

it('shows the problem of a failed backup, but not also its task', () => {
  const task = event('task.failed', 'error', { target: 'task/UPID:pve1:1:2:3:vzdump:102:root@pam:' })
  const { shown } = derive([task, fault('incident.opened', 'warning', 'backup-failed')])
  expect(shown).toMatchObject([{ href: '/c/a/problems/p1' }])
})

it('does not report the HA guests of an offline node separately', () => {
  const fenced = (node: string) => event('guest.ha', 'error', { node, target: `guest/10${node.at(-1)}` })
  const offline = fault('alert.raised', 'critical', 'node-offline', 'node/pve1')
  const { shown } = derive([offline, fenced('pve1'), fenced('pve2')])
  expect(shown).toMatchObject([{ id: 'node.offline a' }, { count: 1, href: '/c/a/guest/102' }])
})

it('does not announce a silence or an acknowledgement as a problem', () => {
  expect(derive([event('alert.changed', 'info', { source: 'user', actor: 'ada' })]).shown).toEqual([])
})
