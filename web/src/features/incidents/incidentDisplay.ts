import type { Incident, IncidentState } from '../../contract/rest.gen.ts'
import { storagePath } from '../../lib/paths.ts'
import { buildPath } from '../../lib/urlPath.ts'

/** The `cluster` of alerts and incidents about backup servers, which belong to no cluster. */
export const BACKUP_SERVER_CLUSTER = '_pbs'
const BACKUP_SERVERS_PATH = '/backups/servers'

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

/** The path of a target's page, or of its cluster if the target has no page. */
export function targetHref(cluster: string, target: string): string {
  if (cluster === BACKUP_SERVER_CLUSTER) {
    return BACKUP_SERVERS_PATH
  }
  const [kind = '', name = '', storage] = target.split('/')
  if (kind === 'storage') {
    return storagePath(cluster, storage === undefined ? { node: null, name } : { node: name, name: storage })
  }
  return kind === 'node' || kind === 'guest' ? buildPath('c', cluster, kind, name) : buildPath('c', cluster)
}
