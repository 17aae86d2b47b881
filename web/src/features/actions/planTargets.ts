import type { NamedTarget, ShownStep, ShownTarget, UntrustedSource } from '../../contract/rest.gen.ts'
import { formatToolName } from './formatTool.ts'

/** The name that the rest of the dashboard uses for the target. */
function formatNamedTarget({ kind, id, name }: NamedTarget): string {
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

const formatList = (names: readonly string[]): string => [...new Set(names)].join(', ')

export const formatPlanTargets = (targets: readonly ShownTarget[]): string =>
  formatList(targets.map(({ target, text }) => (target ? formatNamedTarget(target) : text)))

export const listDependents = (targets: readonly ShownTarget[]): readonly string[] => [
  ...new Set(targets.flatMap(({ dependents }) => dependents.map(formatNamedTarget))),
]

export const formatDependents = (targets: readonly ShownTarget[]): string =>
  formatList(listDependents(targets))

/** The targets that a job interrupts, and their dependents. Null if a step, such as a command, may interrupt anything. */
export function formatDowntime(steps: readonly ShownStep[]): string | null {
  const targets = steps.flatMap((step) => step.targets)
  const interrupted = formatPlanTargets(targets.filter(({ effect }) => effect === 'interrupts'))
  const dependents = formatDependents(targets)
  const text = [interrupted, dependents && `Dependent guests: ${dependents}`].filter(Boolean).join('. ')
  return text || (steps.some(({ tier }) => tier === 'orange') ? null : 'None expected')
}

/** Formats a source of untrusted text, as in "Get journal: pve1". */
export function formatUntrustedSource({ text, tool, targets }: UntrustedSource): string {
  if (!tool) {
    return text
  }
  const title = formatToolName(tool)
  return targets.length > 0 ? `${title}: ${formatList(targets.map(formatNamedTarget))}` : title
}
