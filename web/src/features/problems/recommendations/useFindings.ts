import type { Finding, Problem } from '../../../contract/rest.gen.ts'
import { useLiveQuery } from '../../events/useLiveQuery.ts'
import { getFindings } from '../api.ts'

/** The kind of recommendation that a kind of problem stands for. Ignoring the recommendation ends the problem. */
const FINDING_OF_PROBLEM: Readonly<Record<string, string>> = { 'no-backups': 'backup-no-job' }

export const hasOwnFinding = (problem: Problem): boolean => problem.kind in FINDING_OF_PROBLEM

export const isFindingOf = (finding: Finding, problem: Problem): boolean =>
  finding.cluster === problem.cluster && finding.kind === FINDING_OF_PROBLEM[problem.kind]

/** The findings of a cluster, or of all clusters when `cluster` is empty. */
export const useFindings = (cluster: string) =>
  useLiveQuery({
    queryKey: ['findings', cluster],
    queryFn: () => getFindings(cluster),
    cluster,
    refreshOn: ['finding.', 'round.'],
  })
