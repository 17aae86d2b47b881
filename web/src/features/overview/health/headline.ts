import { formatCount } from '../../../lib/format.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'

export interface Headline {
  readonly level: ClusterStatus['health']['level']
  readonly label: string
  readonly text: string
}

const LABELS = { good: 'Healthy', warning: 'Warning', critical: 'Critical', unknown: 'Unknown' } as const
const SEVERITY = { critical: 3, warning: 2, unknown: 1, good: 0 } as const

export function getHeadline({ live, health }: ClusterStatus): Headline {
  const { level, summary } = health
  if (health.isShutDown) {
    return { level, label: 'Shut down', text: summary }
  }
  if (live === 'unreachable') {
    return { level: 'critical', label: 'Unreachable', text: summary }
  }
  return { level, label: live === 'paused' ? 'Paused' : LABELS[level], text: summary }
}

export const sortWorstFirst = (clusters: readonly ClusterStatus[]): ClusterStatus[] =>
  clusters.toSorted((a, b) => SEVERITY[getHeadline(b).level] - SEVERITY[getHeadline(a).level])

/** The worst state of several clusters. It is healthy only if every cluster is. */
export function getCombinedHeadline(clusters: readonly ClusterStatus[]): Headline {
  const [worst] = sortWorstFirst(clusters)
  if (!worst) {
    return { level: 'unknown', label: LABELS.unknown, text: 'No cluster data yet.' }
  }
  if (clusters.length === 1) {
    return getHeadline(worst)
  }
  const { level } = getHeadline(worst)
  const healthyCount = clusters.filter(({ health }) => health.level === 'good').length
  return {
    level,
    label: LABELS[level],
    text: `${healthyCount} of ${formatCount(clusters.length, 'cluster')} healthy`,
  }
}
