import { expect, it } from 'vitest'
import { limitConcurrency } from './limitConcurrency.ts'

it('runs two tasks at once, continues after a failure, and skips an aborted task', async () => {
  const run = limitConcurrency(2)
  const leaving = new AbortController()
  const started: string[] = []
  const task = (name: string) => async () => {
    started.push(name)
    if (name === 'a') {
      throw new Error('Failed')
    }
  }

  const results = Promise.allSettled([
    run(task('a')),
    run(task('b')),
    run(task('c'), leaving.signal),
    run(task('d')),
  ])
  leaving.abort()
  expect(started).toEqual(['a', 'b'])

  expect((await results).map(({ status }) => status)).toEqual([
    'rejected',
    'fulfilled',
    'rejected',
    'fulfilled',
  ])
  expect(started).toEqual(['a', 'b', 'd'])
})
