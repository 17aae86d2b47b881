import type { UncheckedItem } from '../../../contract/rest.gen.ts'
import { withoutCommands } from '../../../lib/commands.ts'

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

/** Groups items by cluster, check and cause, errors first. */
export function groupUnchecked(items: readonly UncheckedItem[]): UncheckedGroup[] {
  const groups = new Map<string, UncheckedGroup & { readonly targets: string[] }>()
  for (const item of items) {
    const { cluster, target, check, reason, since, isError } = item
    const commands = item.commands ?? []
    const cause = item.generalReason ?? reason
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
      reason: withoutCommands(group ? cause : reason, commands),
      targets,
      since: group && Date.parse(group.since) < Date.parse(since) ? group.since : since,
    })
  }
  return [...groups.values()].sort((a, b) => Number(b.isError) - Number(a.isError))
}
