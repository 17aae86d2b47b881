import type { Incident, IncidentState } from '../../contract/rest.gen.ts'
import { BACKUP_SERVER_CLUSTER, BACKUP_SERVERS_PATH } from '../../lib/paths.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const INCIDENT_STATE_LABELS: Readonly<Record<IncidentState, string>> = {
  open: 'Open',
  diagnosing: 'Investigating',
  proposed: 'Awaiting approval',
  acting: 'Applying fix',
  verifying: 'Verifying fix',
  resolved: 'Resolved',
  escalated: 'Needs attention',
}

/** Indexed by level. */
export const AUTONOMY_LEVELS: readonly { readonly name: string; readonly description: string }[] = [
  { name: 'Record only', description: 'Records problems without sending notifications.' },
  { name: 'Notify', description: 'Sends notifications and applies no fixes.' },
  { name: 'Ask first', description: 'Proposes a fix and waits for approval.' },
  { name: 'Fix and notify', description: 'Applies non-destructive fixes automatically and notifies you.' },
  {
    name: 'Fix and report daily',
    description: 'Applies non-destructive fixes and lists them in the daily digest.',
  },
]

export const incidentPath = ({ cluster, id }: Pick<Incident, 'cluster' | 'id'>): string =>
  cluster === BACKUP_SERVER_CLUSTER ? BACKUP_SERVERS_PATH : buildPath('c', cluster, 'incidents', id)
