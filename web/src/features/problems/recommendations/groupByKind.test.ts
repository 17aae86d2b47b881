import { expect, it } from 'vitest'
import type { Recommendation } from '../../../contract/rest.gen.ts'
import { countAffected, groupByKind } from './groupByKind.ts'

const buildRecommendation = (kind: string, rank: number, group: string | null) =>
  ({ kind, rank, group }) as Recommendation

const getKinds = (recommendations: readonly Recommendation[]) =>
  groupByKind(recommendations).map((entry) => entry.recommendations.map(({ kind }) => kind))

it('joins the kinds of one group, with the most important recommendation first', () => {
  const recommendations = [
    buildRecommendation('backup-guest-no-job', 5, 'backup'),
    buildRecommendation('old-snapshot', 3, 'old-snapshot'),
    buildRecommendation('no-backup', 1, 'backup'),
  ]

  expect(getKinds(recommendations)).toEqual([['no-backup', 'backup-guest-no-job'], ['old-snapshot']])
})

it('groups recommendations without a group by their kind', () => {
  const recommendations = [
    buildRecommendation('a', 1, null),
    buildRecommendation('b', 2, null),
    buildRecommendation('a', 3, null),
  ]

  expect(getKinds(recommendations)).toEqual([['a', 'a'], ['b']])
})

it.each([
  ['guest/100', ['guest/101', 'cluster'], 2],
  ['cluster', ['cluster'], 2],
])('counts no summary row as a guest: %s and %s', (first, others, expected) => {
  const about = (target: string) => ({ target }) as Recommendation
  expect(countAffected([about(first), ...others.map(about)])).toBe(expected)
})
