import { expect, it } from 'vitest'
import {
  buildClusterView,
  buildGuest,
  buildNode,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { healthDetails, healthProblem } from '../../../tests/support/health.ts'
import { buildProblem } from '../../../tests/support/problems.ts'
import type { EventView } from '../../contract/hubs.gen.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { buildSlides } from './slides.ts'

const now = Date.parse('2026-01-31T12:00:00Z')
const failed = (at: string): EventView => ({
  id: 1,
  at,
  type: 'task.failed',
  severity: 'error',
  source: 'monitor',
  actor: null,
  cluster: 'a',
  node: 'pve1',
  target: null,
  summary: 'Backup failed',
  data: null,
  correlation: null,
})

const cluster = (nodes = [buildNode('pve1'), buildNode('pve2')]) =>
  clusterFromView(buildClusterView('a', [buildGuest(100)], { nodes, header: clusterHeader }), 1)
const titles = (...args: Parameters<typeof buildSlides>) => buildSlides(...args).map((slide) => slide.title)

it('shows only the busiest nodes of a healthy cluster', () => {
  expect(titles(cluster(), 'live', [], now)).toEqual(['Busiest nodes'])
})

it('shows problems first', () => {
  const health = healthDetails({ level: 'critical', problemCount: 1 }, { problems: [healthProblem()] })
  const [first] = buildSlides(
    cluster([buildNode('pve1'), buildNode('pve2', { status: 'offline' })]),
    'live',
    [],
    now,
    health,
    { items: [buildProblem()], count: 1, error: null },
  )
  expect(first?.title).toBe('1 problem')
  expect(first?.rows[0]).toMatchObject({ title: 'Node pve2 is offline', state: 'critical' })
})

it('counts the problems that do not fit, and keeps notices on their own slide', () => {
  const items = Array.from({ length: 9 }, (_, i) => buildProblem({ id: `p${i}` }))
  const health = healthDetails({ level: 'critical', problemCount: 9, uncheckedCount: 2 })
  const [problems, notices] = buildSlides(cluster(), 'live', [], now, health, {
    items,
    count: 9,
    error: null,
  })
  expect([problems?.title, problems?.rows.length]).toEqual(['The worst 5 of 9 problems', 5])
  expect(notices?.rows.map(({ title }) => title)).toEqual(['2 items could not be checked'])
})

it('lists the five busiest nodes', () => {
  const nodes = Array.from({ length: 9 }, (_, i) => buildNode(`n${i}`, { cpu: i / 20, memory: 0 }))
  const rows = buildSlides(cluster(nodes), 'live', [], now)[0]?.rows ?? []
  expect(rows.map((row) => row.id)).toEqual(['n8', 'n7', 'n6', 'n5', 'n4'])
})

it('omits errors older than a day', () => {
  expect(titles(cluster(), 'live', [failed('2026-01-31T11:00:00Z')], now)).toContain(
    'Errors in the last 24 hours',
  )
  expect(titles(cluster(), 'live', [failed('2026-01-30T11:00:00Z')], now)).not.toContain(
    'Errors in the last 24 hours',
  )
})

it('shows no metrics of an unreachable cluster and says why', () => {
  const slides = buildSlides(clusterFromView(buildClusterView('a', []), 1), 'unreachable', [], Date.now())
  expect(slides.some(({ id }) => /nodes|storages/.test(id))).toBe(false)
  expect(slides[0]?.rows[0]?.title).toContain('The cluster is unreachable')
})

it('reports that the errors could not be loaded', () => {
  const slides = buildSlides(clusterFromView(buildClusterView('a', []), 1), 'live', null, Date.now())
  expect(slides.flatMap(({ rows }) => rows.map(({ title }) => title))).toContain('Cannot load recent errors')
})

it('names the metric of each bar and labels unknown values', () => {
  const nodes = [
    buildNode('hot', { cpu: 0.9, memory: null }),
    buildNode('full', { cpu: null, memory: 16 * 2 ** 30 }),
    buildNode('mute', { cpu: null, memory: null }),
  ]
  const rows = buildSlides(cluster(nodes), 'live', [], now).find(({ id }) => id.endsWith('nodes'))?.rows
  expect(rows?.map(({ value, usage }) => [value, usage])).toEqual([
    ['CPU 90% · memory unknown', { metric: 'CPU', fraction: 0.9 }],
    ['CPU unknown · memory 50%', { metric: 'memory', fraction: 0.5 }],
    ['CPU unknown · memory unknown', null],
  ])
})

it('reports resources that the token cannot see', () => {
  const access = { canSeeNodes: true, canSeeGuests: true, canSeeStorage: false, missing: [], fixCommands: [] }
  const restricted = clusterFromView(
    buildClusterView('a', [buildGuest(100)], { header: { ...clusterHeader, access } }),
    1,
  )
  const slide = buildSlides(restricted, 'live', [], now).find(({ id }) => id.endsWith('storages'))
  expect(slide?.rows.map(({ title }) => title)).toEqual(['No permission to view storage'])
})
