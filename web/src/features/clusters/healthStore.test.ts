import { describe, expect, it } from 'vitest'
import { buildClusterView, buildGuest, clusterHeader } from '../../../tests/support/clusterFixtures.ts'
import { healthDetails, healthProblem } from '../../../tests/support/health.ts'
import type { ClusterView, TaskView } from '../../contract/hubs.gen.ts'
import { clusterFromView } from './clusterState.ts'
import { summarizeHealth } from './healthStore.ts'
import { formatTaskType } from './taskNames.ts'

const buildCluster = (
  change: Partial<ClusterView> = {},
  guests = [buildGuest(1), buildGuest(2, { status: 'stopped' })],
) => clusterFromView(buildClusterView('a', guests, change), 1)

describe('summarizeHealth', () => {
  it("shows the server's level and summary", () => {
    expect(summarizeHealth(buildCluster(), 'live', healthDetails())).toMatchObject({
      level: 'good',
      summary: 'All is well: 2 nodes online, 1 guest running.',
    })
  })

  it('keeps problems out of the notices', () => {
    const problems = [healthProblem(), healthProblem({ level: 'warning', target: 'guest/1' })]
    const server = healthDetails({ level: 'critical', problemCount: 2 }, { problems })
    expect(summarizeHealth(buildCluster(), 'live', server)).toMatchObject({
      level: 'critical',
      problemTargets: ['node/pve2', 'guest/1'],
      notices: [],
    })
  })

  it.each(['connecting', 'waiting', 'stale', 'unreachable', 'reconnecting'] as const)(
    'is never good while %s',
    (live) => {
      const health = summarizeHealth(buildCluster(), live, healthDetails())
      expect(health.level).toBe('unknown')
      expect(health.summary).not.toMatch(/well/)
    },
  )

  it.each([
    null,
    'failed',
    healthDetails({ level: 'checking' }),
    healthDetails({ level: 'unknown' }),
  ] as const)('is not good unless the server says so (%#)', (server) =>
    expect(summarizeHealth(buildCluster(), 'live', server).level).toBe('unknown'),
  )

  it('mentions the last known state only if there is one', () => {
    expect(summarizeHealth(buildCluster(), 'unreachable', null).summary).toContain('last known state')
    const never = buildCluster({ nodes: [], header: { ...clusterHeader, observedAt: null } }, [])
    expect(summarizeHealth(never, 'unreachable', null).summary).toBe(
      'The cluster is unreachable. No data has been received yet.',
    )
  })

  it('lists skipped checks without making them a fault', () => {
    expect(summarizeHealth(buildCluster(), 'live', healthDetails({ uncheckedCount: 2 }))).toMatchObject({
      level: 'good',
      notices: [{ text: '2 items could not be checked', href: '/c/a/problems?show=unchecked' }],
    })
  })

  const failed = (startedAt: string, change: Partial<TaskView> = {}): TaskView => ({
    upid: `${startedAt} ${change.type} ${change.node}`,
    node: 'hermes',
    type: 'vzdump',
    target: '',
    user: 'root@pam',
    startedAt,
    endedAt: startedAt,
    state: 'failed',
    exitStatus: 'job errors',
    ...change,
  })

  it('groups the last day’s failures and links to the latest task log', () => {
    const tasks = [
      failed('2026-01-31T03:15:00Z'),
      failed('2026-01-31T02:00:00Z'),
      failed('2026-01-29T03:00:00Z'),
    ]
    const { notices } = summarizeHealth(buildCluster({ tasks }), 'live', healthDetails())
    expect(notices).toHaveLength(1)
    expect(notices[0]?.text).toMatch(/^Backup on hermes failed 2 times, last at \d\d:15$/)
    const url = new URL(notices[0]?.href ?? '', 'http://localhost')
    expect([url.pathname, url.searchParams.get('upid')]).toEqual(['/c/a/tasks', tasks[0]?.upid])
  })

  it('lists failed tasks by type and node, most frequent first', () => {
    const tasks = [
      failed('2026-01-31T01:00:00Z', { type: 'qmstart' }),
      failed('2026-01-31T02:00:00Z', { node: 'zeus' }),
      failed('2026-01-31T03:00:00Z'),
      failed('2026-01-31T04:00:00Z'),
    ]
    const problems = [healthProblem({ title: 'Node zeus is offline' })]
    const server = healthDetails({ level: 'critical', problemCount: 1 }, { problems })
    const { notices } = summarizeHealth(buildCluster({ tasks }), 'live', server)
    expect(notices.map((notice) => notice.text.replace(/\d\d:/, ''))).toEqual([
      'Backup on hermes failed 2 times, last at 00',
      'Backup on zeus failed at 00',
      `${formatTaskType('qmstart')} on hermes failed at 00`,
    ])
  })
})
