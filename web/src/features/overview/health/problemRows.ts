import type { Incident } from '../../../contract/rest.gen.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { type HealthFinding, taskLogPath } from '../../clusters/healthStore.ts'

export interface ProblemRow {
  readonly finding: HealthFinding
  readonly incident: Incident | undefined
  /** The task log of a failed backup. */
  readonly logUrl: string | null
}

/** The task named in the incident's evidence, otherwise the latest failed backup of its guest or node. */
function findFailedBackup(incident: Incident, cluster: Cluster | null): string | undefined {
  const fromEvidence = incident.evidence.find(({ what: label }) => label === 'task')?.seen
  if (fromEvidence !== undefined) {
    return fromEvidence
  }
  // A backup job covers several guests, so its task has no target.
  const matches = ({ target, node }: { readonly target: string; readonly node: string }) =>
    target === '' ? node === incident.node : `guest/${target}` === incident.target
  return [...(cluster?.tasks.values() ?? [])]
    .filter((task) => task.type === 'vzdump' && task.state === 'failed' && matches(task))
    .sort((a, b) => Date.parse(b.startedAt) - Date.parse(a.startedAt))[0]?.upid
}

/** Joins findings with their incidents. A failed task that a problem already links to is not listed again. */
export function buildProblemRows(
  findings: readonly HealthFinding[],
  incidents: readonly Incident[],
  cluster: Cluster | null,
): ProblemRow[] {
  const rows = findings.map((finding): ProblemRow => {
    const incident = incidents.find(({ id }) => id === finding.incidentId)
    const upid = incident?.kind === 'backup-failed' ? findFailedBackup(incident, cluster) : undefined
    return { finding, incident, logUrl: incident && upid ? taskLogPath(incident.cluster, upid) : null }
  })
  const logUrls = new Set(rows.flatMap(({ logUrl }) => logUrl ?? []))
  return rows.filter(({ finding }) => finding.href === null || !logUrls.has(finding.href))
}
