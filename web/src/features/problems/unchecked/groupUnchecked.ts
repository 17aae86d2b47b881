import type { UncheckedItem } from '../../../contract/rest.gen.ts'
import { splitCommands } from '../../../lib/commands.ts'

export interface UncheckedGroup {
  readonly key: string
  readonly cluster: string
  readonly check: string
  readonly isError: boolean
  readonly reason: string
  readonly commands: readonly string[]
  readonly targets: readonly string[]
  /** When the first of the targets could not be checked. */
  readonly since: string
}

// One missing privilege is reported with each target's own path, such as /vms/100.
const TARGET_PATH = / on (\/(?:vms|nodes|storage))\/[\w.-]*\w/g

/** Groups items by cluster, check and cause, errors first. */
export function groupUnchecked(items: readonly UncheckedItem[]): UncheckedGroup[] {
  const groups = new Map<string, UncheckedGroup & { readonly targets: string[] }>()
  for (const { cluster, target, check, reason, since, isError } of items) {
    const { text, commands } = splitCommands(reason)
    const cause = commands.length > 0 ? text.replace(TARGET_PATH, ' on $1') : text
    const key = JSON.stringify([cluster, check, isError, cause, commands])
    const group = groups.get(key)
    const targets = group?.targets ?? []
    targets.push(target)
    groups.set(key, {
      key,
      cluster,
      check,
      isError,
      commands,
      reason: group ? cause : text,
      targets,
      since: group && Date.parse(group.since) < Date.parse(since) ? group.since : since,
    })
  }
  return [...groups.values()].sort((a, b) => Number(b.isError) - Number(a.isError))
}
