import { QueryObserver } from '@tanstack/react-query'
import { beforeEach, expect, it, vi } from 'vitest'
import { setTaskProgress, useTaskProgressStore } from '../features/clusters/taskProgressStore.ts'
import { queryClient } from '../lib/api/queryClient.ts'
import { clearClusterData, resetStores } from './resetStores.ts'

const getQueryKeys = () =>
  queryClient
    .getQueryCache()
    .getAll()
    .map(({ queryKey }) => queryKey.join(' '))

beforeEach(resetStores)

it('clears the data of a removed cluster and keeps that of other clusters', () => {
  for (const cluster of ['lab', 'lab2']) {
    queryClient.setQueryData(['config', cluster, 101], cluster)
    queryClient.setQueryData(['metrics', cluster, 'guest/101', 'hour'], cluster)
    setTaskProgress(cluster, 'UPID:1', { percent: 10, line: '' })
  }
  clearClusterData('lab')
  expect(getQueryKeys()).toEqual(['config lab2 101', 'metrics lab2 guest/101 hour'])
  expect([...useTaskProgressStore.getState().all.keys()]).toEqual(['lab2 UPID:1'])
})

it('reloads a visible query when its cluster is replaced', async () => {
  queryClient.setQueryData(['config', 'lab'], 'old cluster')
  const observer = new QueryObserver(queryClient, {
    queryKey: ['config', 'lab'],
    queryFn: async () => 'new cluster',
  })
  const unsubscribe = observer.subscribe(() => {})
  clearClusterData('lab')
  expect(observer.getCurrentResult().data).toBeUndefined()
  await vi.waitFor(() => expect(observer.getCurrentResult().data).toBe('new cluster'))
  unsubscribe()
})

it('does not give a response that was in flight to the next user', async () => {
  let respond = (_value: string) => {}
  const queryFn = () =>
    new Promise<string>((resolve) => {
      respond = resolve
    })
  const pending = queryClient.prefetchQuery({ queryKey: ['sessions'], queryFn })
  resetStores()
  respond('sessions of the previous user')
  await pending
  expect(getQueryKeys()).toEqual([])
})
