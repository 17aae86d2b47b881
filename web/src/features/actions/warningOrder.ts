import type { CauseCode, ShownWarning } from '../../contract/rest.gen.ts'

const MAX_OTHER_WARNINGS = 2

const ranks = { dataLoss: 0, warning: 1, note: 2 } as const

/** The action reaches beyond its targets, or cannot work. */
const essentialCauses = new Set<CauseCode | null>(['dependents', 'sideEffect', 'missingPrivilege'])

const isEssential = ({ severity, cause, isDowntime }: ShownWarning) =>
  severity === 'dataLoss' || isDowntime || essentialCauses.has(cause)

/** Lists each text once, by severity. Equally severe warnings keep the server's order. */
export const sortWarnings = (warnings: readonly ShownWarning[]): readonly ShownWarning[] =>
  warnings
    .toSorted((a, b) => ranks[a.severity] - ranks[b.severity])
    .filter(({ text }, index, sorted) => sorted.findIndex((other) => other.text === text) === index)

/** Data loss, downtime and affected dependents are always shown, and so are the first two other warnings. */
export function splitWarnings(warnings: readonly ShownWarning[]) {
  const sorted = sortWarnings(warnings)
  const firstOthers = sorted
    .filter((warning) => warning.severity === 'warning' && !isEssential(warning))
    .slice(0, MAX_OTHER_WARNINGS)
  const isShown = (warning: ShownWarning) => isEssential(warning) || firstOthers.includes(warning)
  return { shown: sorted.filter(isShown), collapsed: sorted.filter((warning) => !isShown(warning)) }
}
