import { beforeEach, expect, it } from 'vitest'
import { buildGuest, clusterHeader, buildNode, buildClusterView } from '../../../tests/support/clusterFixtures.ts'
import { clusterFromView } from './clusterState.ts'
import { recordTrendSample, clusterUsage, useTrendStore } from './trendStore.ts'

const at = (second: number, cpu: number | null, key = 'a') =>
  clusterFromView(
    buildClusterView(key, [buildGuest(1), buildGuest(2, { status: 'stopped', netIn: 9_999 })], {
      header: { ...clusterHeader, observedAt: new Date(second * 1_000).toISOString() },
      nodes: [buildNode('pve1', { cpu }), buildNode('pve2', { status: 'offline', cpu: null, memory: null })],
    }),
    1,
  )

beforeEach(() => useTrendStore.setState({ all: {} }))

it('each observation is recorded once', () => {
  recordTrendSample(at(10, 0.5))
  recordTrendSample(at(10, 0.5))
  recordTrendSample(at(20, 0.7))
  expect(useTrendStore.getState().all.a?.nodes.get('pve1')?.cpu).toEqual([0.5, 0.7])
  expect(useTrendStore.getState().all.a?.times).toEqual([10, 20])
})

it('an offline node has gaps and weighs nothing in the whole', () => {
  recordTrendSample(at(10, 0.5))
  expect(useTrendStore.getState().all.a?.nodes.get('pve2')?.cpu).toEqual([null])
  expect(clusterUsage(at(10, 0.5))).toEqual({ cpu: 0.5, memory: 0.25 })
  expect(clusterUsage(at(10, null)).cpu).toBeNull()
})

it('counts the traffic of running guests only', () => {
  recordTrendSample(at(10, 0.5))
  expect(useTrendStore.getState().all.a?.total.netIn).toEqual([100])
})

it('keeps clusters apart and memory bounded', () => {
  for (let second = 1; second <= 500; second++) {
    recordTrendSample(at(second, 0.1))
  }
  recordTrendSample(at(1, 0.9, 'b'))
  expect(useTrendStore.getState().all.a?.times).toHaveLength(360)
  expect(useTrendStore.getState().all.a?.nodes.get('pve1')?.cpu).toHaveLength(60)
  expect(useTrendStore.getState().all.b?.total.cpu).toEqual([0.9])
})
