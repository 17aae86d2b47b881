import { formatToolName } from './formatTool.ts'

interface PlanTarget {
  readonly name: string
  /** Null for a target outside the clusters, such as a door. */
  readonly cluster: string | null
}

/** "node pve1 of lab" or "storage pve1/local (local) in lab". Stored plans also name guests in these forms. */
const LABEL =
  /^(guest|node|service|storage|volume|path|entity) (?!\()(.+?)(?: \((.*)\))?(?: (?:in|of) ([a-z0-9-]+))?(?: \((.*)\))?$/
const GUEST_LABEL = /^(.+ \(\d+\)) in (\S+)$/

function getName(kind: string, id: string, name: string | undefined): string {
  const [node, localName] = id.split('/')
  switch (kind) {
    case 'guest':
      return name ? `${name} (${id})` : `guest ${id}`
    case 'storage':
    case 'service':
      return localName ? `${localName} on ${node}` : id
    case 'entity':
      return name ?? id
    default:
      return name ? `${id} (${name})` : id
  }
}

/** Splits the gate's label of a target into the name that the rest of the dashboard uses, and the cluster. */
export function parsePlanTarget(label: string): PlanTarget {
  const [, kind, id, name, cluster, laterName] = LABEL.exec(label) ?? []
  if (kind && id) {
    return { name: getName(kind, id, name ?? laterName), cluster: cluster ?? null }
  }
  const [, guest, guestCluster] = GUEST_LABEL.exec(label) ?? []
  return { name: guest ?? label, cluster: guestCluster ?? null }
}

export const formatPlanTargets = (labels: readonly string[]): string =>
  [...new Set(labels.map((label) => parsePlanTarget(label).name))].join(', ')

/** Formats the source of untrusted text, "get_journal of node pve1 of lab", as "Get journal: pve1". */
export function formatUntrustedSource(source: string): string {
  const [, tool, targets] = /^([a-z]+(?:_[a-z]+)+)(?: of (.+))?$/.exec(source) ?? []
  if (!tool) {
    return source
  }
  return targets ? `${formatToolName(tool)}: ${formatPlanTargets(targets.split(', '))}` : formatToolName(tool)
}
