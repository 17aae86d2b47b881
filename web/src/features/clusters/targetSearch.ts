import type { Cluster } from './clusterState.ts'

export interface NamedTarget {
  /** The display name, such as `jellyfin (104)`. */
  readonly name: string
  /** The identifier used in events, such as `guest/104`. */
  readonly target: string
}

const MAX_SUGGESTIONS = 20

function* listTargets({
  nodes,
  guests,
  storages,
}: Cluster): Generator<NamedTarget & { readonly guestName?: string }> {
  for (const node of nodes.keys()) {
    yield { name: node, target: `node/${node}` }
  }
  for (const { vmid, name } of guests.values()) {
    yield { name: `${name} (${vmid})`, target: `guest/${vmid}`, guestName: name }
  }
  for (const id of storages.keys()) {
    yield { name: id, target: `storage/${id}` }
  }
}

/** Returns the targets whose name contains the text. */
export function suggestTargets(cluster: Cluster, text: string): readonly NamedTarget[] {
  const query = text.trim().toLowerCase()
  const matches: NamedTarget[] = []
  if (query === '') {
    return matches
  }
  for (const candidate of listTargets(cluster)) {
    if (candidate.name.toLowerCase().includes(query)) {
      matches.push(candidate)
    }
    if (matches.length === MAX_SUGGESTIONS) {
      break
    }
  }
  return matches
}

/** Resolves a name, a guest ID or a target identifier to a target identifier. */
export function findTargetByName(cluster: Cluster, text: string): string | undefined {
  const query = text.trim().toLowerCase()
  if (query === '') {
    return undefined
  }
  for (const { name, target, guestName } of listTargets(cluster)) {
    if ([name, guestName, target, target.split('/')[1]].some((alias) => alias?.toLowerCase() === query)) {
      return target
    }
  }
  return undefined
}
