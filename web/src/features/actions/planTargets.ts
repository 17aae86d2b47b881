import type { NamedTarget, ShownTarget } from '../../contract/rest.gen.ts'
import { formatToolName } from './formatTool.ts'

/** The name that the rest of the dashboard uses for the target. */
function formatTarget(kind: string, id: string, name: string | null): string {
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

const formatNamedTarget = ({ kind, id, name }: NamedTarget): string => formatTarget(kind, id, name)

const formatList = (names: readonly string[]): string => [...new Set(names)].join(', ')

export const formatPlanTargets = (targets: readonly ShownTarget[]): string =>
  formatList(targets.map(({ target, text }) => (target ? formatNamedTarget(target) : text)))

export const formatDependents = (targets: readonly ShownTarget[]): string =>
  formatList(targets.flatMap(({ dependents }) => dependents.map(formatNamedTarget)))

/** A target in a source of untrusted text: "node pve1 of lab" or "storage pve1/local (local) in lab". */
const SOURCE_TARGET =
  /^(guest|node|service|storage|volume|path|entity) (?!\()(.+?)(?: \((.*)\))?(?: (?:in|of) [a-z0-9-]+)?(?: \((.*)\))?$/

function formatSourceTarget(label: string): string {
  const [, kind, id, name, laterName] = SOURCE_TARGET.exec(label) ?? []
  return kind && id ? formatTarget(kind, id, name ?? laterName ?? null) : label
}

/** Formats the source of untrusted text, "get_journal of node pve1 of lab", as "Get journal: pve1". */
export function formatUntrustedSource(source: string): string {
  const [, tool, targets] = /^([a-z]+(?:_[a-z]+)+)(?: of (.+))?$/.exec(source) ?? []
  if (!tool) {
    return source
  }
  const names = targets?.split(', ').map(formatSourceTarget)
  return names ? `${formatToolName(tool)}: ${formatList(names)}` : formatToolName(tool)
}
