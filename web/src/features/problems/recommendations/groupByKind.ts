import type { Finding } from '../../../contract/rest.gen.ts'

/** The findings of one kind, which share their title, impact and fix. */
export interface Recommendation {
  readonly kind: string
  readonly findings: readonly [Finding, ...Finding[]]
}

/** Most important first. Among equals, the kind with more findings comes first. */
export function groupByKind(findings: readonly Finding[]): Recommendation[] {
  const groups = new Map<string, [Finding, ...Finding[]]>()
  for (const finding of findings.toSorted((a, b) => a.rank - b.rank)) {
    const group = groups.get(finding.kind)
    if (group) {
      group.push(finding)
    } else {
      groups.set(finding.kind, [finding])
    }
  }
  return [...groups]
    .map(([kind, group]) => ({ kind, findings: group }))
    .sort((a, b) => a.findings[0].rank - b.findings[0].rank || b.findings.length - a.findings.length)
}
