import type { Problem } from '../../contract/rest.gen.ts'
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

/** Whether two texts differ only in case and in a final period. */
export function isSameText(left: string, right: string): boolean {
  const normalize = (text: string) => text.replace(/\.$/, '').toLowerCase()
  return normalize(left) === normalize(right)
}
