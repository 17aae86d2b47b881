import { test } from '@playwright/test'
import { Clone } from '../tests/support/clone.ts'
import { setUpCluster, setUpDemo } from '../tests/support/firstRun.ts'
import { Simulator } from '../tests/support/stack.ts'
import { reportDuration } from './figures.ts'

test('measures the time from a clean clone to the dashboard', async ({ page }) => {
  test.setTimeout(900_000)
  const clonedAt = performance.now()
  const clone = new Clone()
  let lab: Simulator | undefined
  try {
    const demo = await setUpDemo(page, clone)
    reportDuration('clone, build, sign in, demo dashboard', performance.now() - clonedAt)
    await demo.stop()

    const startedAt = performance.now()
    lab = await Simulator.start('--scenario', 'three-nodes')
    await setUpCluster(page, clone, lab)
    reportDuration('start, create account, connect cluster, dashboard', performance.now() - startedAt)
  } finally {
    clone.remove()
    await lab?.stop()
  }
})
