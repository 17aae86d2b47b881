import type { Problem } from '../../../contract/rest.gen.ts'
import type { HealthNotice } from '../../clusters/healthStore.ts'

/** Omits a cluster's failed backup tasks while a problem already reports the failure. */
export function selectNotices(
  cluster: string,
  notices: readonly HealthNotice[],
  problems: readonly Problem[],
): readonly HealthNotice[] {
  const hasFailedBackup = problems.some(
    (problem) => problem.cluster === cluster && problem.kind === 'backup-failed',
  )
  return hasFailedBackup ? notices.filter(({ taskType }) => taskType !== 'vzdump') : notices
}
