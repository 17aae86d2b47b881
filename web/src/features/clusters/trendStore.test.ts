import { beforeEach, expect, it } from 'vitest'
import {
  buildClusterView,
  buildGuest,
  buildNode,
  clusterHeader,
} from '../../../tests/support/clusterFixtures.ts'
import { clusterFromView } from './clusterState.ts'
import { clusterUsage, recordTrendSample, useTrendStore } from './trendStore.ts'

const clusterAt = (second: number, cpu: number | null, key = 'a') =>
  clusterFromView(
    buildClusterView(key, [buildGuest(1), buildGuest(2, { status: 'stopped', netIn: 9_999 })], {
      header: { ...clusterHeader, observedAt: new Date(second * 1_000).toISOString() },
      nodes: [buildNode('pve1', { cpu }), buildNode('pve2', { status: 'offline', cpu: null, memory: null })],
    }),
    1,
  )

beforeEach(() => useTrendStore.setState({ all: {} }))

it('records each observation once', () => {
  recordTrendSample(clusterAt(10, 0.5))
  recordTrendSample(clusterAt(10, 0.5))
  recordTrendSample(clusterAt(20, 0.7))
  expect(useTrendStore.getState().all.a?.total.cpu).toEqual([0.5, 0.7])
  expect(useTrendStore.getState().all.a?.times).toEqual([10, 20])
})

it('excludes an offline node and records a gap when no node reports', () => {
  recordTrendSample(clusterAt(10, 0.5))
  recordTrendSample(clusterAt(20, null))
  expect(useTrendStore.getState().all.a?.total.cpu).toEqual([0.5, null])
  expect(clusterUsage(clusterAt(10, 0.5))).toEqual({ cpu: 0.5, memory: 0.25 })
  expect(clusterUsage(clusterAt(10, null)).cpu).toBeNull()
})

it('counts the traffic of running guests only', () => {
  recordTrendSample(clusterAt(10, 0.5))
  expect(useTrendStore.getState().all.a?.total.netIn).toEqual([100])
})

it('keeps clusters apart and memory bounded', () => {
  for (let second = 1; second <= 500; second++) {
    recordTrendSample(clusterAt(second, 0.1))
  }
  recordTrendSample(clusterAt(1, 0.9, 'b'))
  expect(useTrendStore.getState().all.a?.times).toHaveLength(360)
  expect(useTrendStore.getState().all.a?.total.cpu).toHaveLength(360)
  expect(useTrendStore.getState().all.b?.total.cpu).toEqual([0.9])
})
