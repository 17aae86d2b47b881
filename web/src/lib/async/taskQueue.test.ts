import { expect, it } from 'vitest'
import { createTaskQueue } from './taskQueue.ts'

it('runs each callback in its own task, in order', async () => {
  const order: string[] = []
  const enqueue = createTaskQueue()
  await new Promise<void>((resolve) => {
    enqueue(() => {
      order.push('first')
      void Promise.resolve().then(() => order.push('microtask of the first'))
    })
    enqueue(() => order.push('second'))
    enqueue(resolve)
    expect(order).toEqual([])
  })
  expect(order).toEqual(['first', 'microtask of the first', 'second'])
})

it('continues after a callback throws', async () => {
  const enqueue = createTaskQueue()
  const failed = new Promise((resolve) => {
    process.once('uncaughtException', resolve)
  })
  enqueue(() => {
    throw new Error('broken')
  })
  const next = new Promise<string>((resolve) => enqueue(() => resolve('ran')))
  await expect(next).resolves.toBe('ran')
  await expect(failed).resolves.toBeInstanceOf(Error)
})
