import { expect, it } from 'vitest'
import {
  buildClusterView,
  buildGuest,
  buildGuests,
  buildNode,
} from '../../../../tests/support/clusterFixtures.ts'
import { healthDetails, healthProblem } from '../../../../tests/support/health.ts'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { clusterFromView } from '../../clusters/clusterState.ts'
import { summarizeHealth } from '../../clusters/healthStore.ts'
import type { LiveStatus } from '../../clusters/liveStatus.ts'
import { buildSectors } from './model.ts'

function getPointStates(guests: readonly GuestView[], live: LiveStatus = 'live') {
  const nodes = [buildNode('pve1'), buildNode('pve2', { status: 'offline' })]
  const state = clusterFromView(buildClusterView('a', guests, { nodes }), 1)
  const server = healthDetails({ level: 'critical' }, { problems: [healthProblem({ target: 'guest/101' })] })
  const sectors = buildSectors([
    { key: 'a', name: 'a', state, live, health: summarizeHealth(state, live, server) },
  ])
  return sectors.flatMap(({ points }) => points.map((point) => point.state))
}

it('marks guests with a problem or on an offline node, and omits templates', () => {
  const guests = [
    buildGuest(100),
    buildGuest(101),
    buildGuest(102, { node: 'pve2' }),
    buildGuest(9, { template: true }),
  ]
  expect(getPointStates(guests)).toEqual(['running', 'problem', 'problem'])
})

it('keeps the problems of a large cluster when it samples the guests', () => {
  const states = getPointStates(buildGuests(5_000))
  expect(states.length).toBeLessThanOrEqual(1_501)
  expect(states).toContain('problem')
})

it.each(['unreachable', 'stale', 'paused', 'reconnecting'] as const)(
  'shows no guest as running while %s',
  (live) => {
    expect(getPointStates([buildGuest(100)], live)).not.toContain('running')
  },
)
