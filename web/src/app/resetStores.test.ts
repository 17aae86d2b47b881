import { expect, it } from 'vitest'
import { setAnswer, useAnswers } from '../hooks/answers.ts'
import { metricsKey, updateMetricHistory, useMetricsStore } from '../features/history/metricsStore.ts'
import { setTaskProgress, useTaskProgressStore } from '../features/activity/tasks/progressStore.ts'
import { clearClusterData } from './resetStores.ts'

it('a cluster that left takes with it what stood under its key, and nothing of another', () => {
  for (const key of ['lab', 'lab2']) {
    setAnswer(`config ${key} 101`, () => ({ value: key, refusal: null, busy: false, askedAt: 1 }))
    updateMetricHistory(metricsKey(key, 'guest/101', 'hour'), () => ({ metrics: null, error: 'no', requestedAt: 1 }))
    setTaskProgress(key, 'UPID:1', { percent: 10, line: '' })
  }
  clearClusterData('lab')
  expect(Object.keys(useAnswers.getState().all)).toEqual(['config lab2 101'])
  expect(Object.keys(useMetricsStore.getState().histories)).toEqual(['lab2 guest/101 hour'])
  expect([...useTaskProgressStore.getState().all.keys()]).toEqual(['lab2 UPID:1'])
})
