import type { Problem, ProblemFixState } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { isDeviceCluster } from '../../lib/routing/paths.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'

/** The key of a problem's cluster. Null for a backup server, a UPS and Jarvis itself. */
export const getOwnCluster = ({ cluster }: Pick<Problem, 'cluster'>): string | null =>
  isDeviceCluster(cluster) ? null : cluster

/** A problem without a cluster opens within `scope`. `id` can also be the ID of an alert or incident. */
export function problemPath(problem: Pick<Problem, 'cluster' | 'id'>, scope = ''): string {
  const cluster = getOwnCluster(problem) ?? scope
  return cluster === '' ? buildPath('problems', problem.id) : buildPath('c', cluster, 'problems', problem.id)
}

export const formatProblemCount = (count: number): string =>
  count === 0 ? 'No problems' : formatCount(count, 'problem')

/** The row tone of a resource with these problems, worst first. */
export function getProblemTone(problems: readonly Problem[] | undefined): 'bad' | 'warn' | undefined {
  const worst = problems?.[0]
  if (!worst) {
    return undefined
  }
  return worst.level === 'critical' ? 'bad' : 'warn'
}

export const FIX_STATE_LABELS: Readonly<Record<ProblemFixState, string>> = {
  manual: 'Needs attention',
  planning: 'Investigating',
  proposed: 'Awaiting approval',
  running: 'Applying fix',
  verifying: 'Verifying fix',
  applied: 'Fix applied',
}
