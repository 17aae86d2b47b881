import { expect, it } from 'vitest'
import { buildNode } from '../../../../tests/support/clusterFixtures.ts'
import { appendLiveUsage, combineHistories } from './clusterHistory.ts'

const history = (maxCpu: number, times: number[], cpu: (number | null)[]) => ({
  node: buildNode('pve', { maxCpu }),
  metrics: {
    cluster: 'a',
    target: '',
    range: 'hour',
    source: 'proxmox',
    stepSeconds: 60,
    times,
    series: { cpu },
  },
})

it('weights nodes by their cores, aligns samples by time and keeps gaps', () => {
  const combined = combineHistories([history(2, [60, 120, 180], [1, 1, null]), history(6, [125], [0])])
  expect(combined.times).toEqual([60, 120, 180])
  expect(combined.series.cpu).toEqual([1, 0.25, null])
})

it('continues the stored history with live samples', () => {
  const total = { cpu: [0.9], memory: [0.5], netIn: [], netOut: [] }
  const live = { observedAt: '', times: [110], total }
  const joined = appendLiveUsage(combineHistories([history(2, [60, 120], [0.1, 0.2])]), live, 10)
  expect(joined).toMatchObject({ times: [60, 110], series: { cpu: [0.1, 0.9], memory: [null, 0.5] } })
})
