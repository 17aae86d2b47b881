import type { Problem, Recommendation } from '../../../contract/rest.gen.ts'
import { GUEST_IDENTITY_EVENTS } from '../../events/guestEvents.ts'
import { useLiveQuery } from '../../events/useLiveQuery.ts'
import { getRecommendations } from '../api.ts'

/** The kind of recommendation that a kind of problem stands for. Ignoring the recommendation ends the problem. */
const RECOMMENDATION_OF_PROBLEM: Readonly<Record<string, string>> = { 'no-backups': 'backup-no-job' }

export const hasOwnRecommendation = (problem: Problem): boolean => problem.kind in RECOMMENDATION_OF_PROBLEM

export const isRecommendationOf = (recommendation: Recommendation, problem: Problem): boolean =>
  recommendation.cluster === problem.cluster &&
  recommendation.kind === RECOMMENDATION_OF_PROBLEM[problem.kind]

/** The recommendations of a cluster, or of all clusters when `cluster` is empty. */
export const useRecommendations = (cluster: string) =>
  useLiveQuery({
    queryKey: ['recommendations', cluster],
    queryFn: () => getRecommendations(cluster),
    cluster,
    refreshOn: ['finding.', 'round.', ...GUEST_IDENTITY_EVENTS],
  })
