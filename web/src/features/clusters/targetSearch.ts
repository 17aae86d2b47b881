import type { Cluster } from './clusterState.ts'

export interface NamedTarget {
  /** As people call it, `jellyfin (104)`. */
  readonly name: string
  /** As events do, `guest/104`. */
  readonly target: string
}

const MOST = 20

function* all({ nodes, guests, storages }: Cluster): Generator<NamedTarget> {
  for (const node of nodes.keys()) {
    yield { name: node, target: `node/${node}` }
  }
  for (const { vmid, name } of guests.values()) {
    yield { name: `${name} (${vmid})`, target: `guest/${vmid}` }
  }
  for (const id of storages.keys()) {
    yield { name: id, target: `storage/${id}` }
  }
}

/** What a text may be the beginning or a part of. */
export function suggestTargets(cluster: Cluster, text: string): readonly NamedTarget[] {
  const wanted = text.trim().toLowerCase()
  const found: NamedTarget[] = []
  if (wanted === '') {
    return found
  }
  for (const each of all(cluster)) {
    if (each.name.toLowerCase().includes(wanted)) {
      found.push(each)
    }
    if (found.length === MOST) {
      break
    }
  }
  return found
}

/** What somebody calls by its name, its number or as events do. */
export function findTargetByName(cluster: Cluster, text: string): string | undefined {
  const wanted = text.trim().toLowerCase()
  if (wanted === '') {
    return undefined
  }
  for (const { name, target } of all(cluster)) {
    const [called] = name.toLowerCase().split(' (')
    if ([name.toLowerCase(), called, target.toLowerCase(), `${target.split('/')[1]}`].includes(wanted)) {
      return target
    }
  }
  return undefined
}
