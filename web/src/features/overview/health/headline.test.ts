import { expect, it } from 'vitest'
import { healthDetails } from '../../../../tests/support/health.ts'
import { summarizeHealth } from '../../clusters/healthStore.ts'
import { getHeadline } from './headline.ts'

it.each([
  [true, 'unknown', 'Shut down'],
  [false, 'critical', 'Unreachable'],
])('tells a shutdown (%s) from an outage', (isShutDown, level, label) => {
  const health = summarizeHealth(null, 'unreachable', healthDetails({ level: 'unknown', isShutDown }))
  const headline = getHeadline({ key: 'a', name: 'A', state: null, live: 'unreachable', health })
  expect(headline).toMatchObject({ level, label })
})
