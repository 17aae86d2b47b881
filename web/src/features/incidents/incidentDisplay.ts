import type { IncidentState } from '../../contract/rest.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { storagePath } from '../../lib/paths.ts'

/** What an incident's state says of what is done about it. */
export const INCIDENT_STATE_LABELS: Readonly<Record<IncidentState, string>> = {
  open: 'seen',
  diagnosing: 'is looked into',
  proposed: 'fix awaiting approval',
  acting: 'is being cured',
  verifying: 'was cured, is being checked',
  resolved: 'over',
  escalated: 'needs you',
}

export const AUTONOMY_LEVELS: readonly { readonly name: string; readonly words: string }[] = [
  { name: 'Record', words: 'It notes what happens and tells nobody.' },
  { name: 'Tell', words: 'It tells you what is wrong, and does nothing about it.' },
  { name: 'Ask', words: 'It proposes a cure, and you approve it with a click.' },
  { name: 'Act', words: 'It cures what is harmless to cure, and tells you.' },
  { name: 'Act quietly', words: 'It cures what is harmless to cure, and tells you once a day.' },
]

/** The page of a target; that of the cluster where it has none. */
export function targetHref(cluster: string, target: string): string {
  const [kind = '', name = '', rest] = target.split('/')
  if (kind === 'storage') {
    return storagePath(cluster, rest === undefined ? { node: null, name } : { node: name, name: rest })
  }
  return kind === 'node' || kind === 'guest' ? buildPath('c', cluster, kind, name) : buildPath('c', cluster)
}
