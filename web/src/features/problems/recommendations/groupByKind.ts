import type { Recommendation } from '../../../contract/rest.gen.ts'

/** The recommendations with one remedy. The most important one gives the title, impact and fix. */
export interface KindGroup {
  readonly kind: string
  readonly recommendations: readonly [Recommendation, ...Recommendation[]]
}

/** Most important first. Among equals, the kind with more recommendations comes first. */
export function groupByKind(recommendations: readonly Recommendation[]): KindGroup[] {
  const groups = new Map<string, [Recommendation, ...Recommendation[]]>()
  for (const recommendation of recommendations.toSorted((a, b) => a.rank - b.rank)) {
    const key = recommendation.group ?? recommendation.kind
    const group = groups.get(key)
    if (group) {
      group.push(recommendation)
    } else {
      groups.set(key, [recommendation])
    }
  }
  return [...groups]
    .map(([kind, group]) => ({ kind, recommendations: group }))
    .sort(
      (a, b) =>
        a.recommendations[0].rank - b.recommendations[0].rank ||
        b.recommendations.length - a.recommendations.length,
    )
}

/** A row about the whole cluster sums up the guests or nodes of the other rows, and is not one more of them. */
export function countAffected(recommendations: KindGroup['recommendations']): number {
  return recommendations[0].target === 'cluster'
    ? recommendations.length
    : recommendations.filter(({ target }) => target !== 'cluster').length
}
