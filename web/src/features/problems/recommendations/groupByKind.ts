import type { Finding } from '../../../contract/rest.gen.ts'

/** The findings with one remedy. The most important one gives the title, impact and fix. */
export interface Recommendation {
  readonly kind: string
  readonly findings: readonly [Finding, ...Finding[]]
}

/** Most important first. Among equals, the kind with more findings comes first. */
export function groupByKind(findings: readonly Finding[]): Recommendation[] {
  const groups = new Map<string, [Finding, ...Finding[]]>()
  for (const finding of findings.toSorted((a, b) => a.rank - b.rank)) {
    const key = finding.group ?? finding.kind
    const group = groups.get(key)
    if (group) {
      group.push(finding)
    } else {
      groups.set(key, [finding])
    }
  }
  return [...groups]
    .map(([kind, group]) => ({ kind, findings: group }))
    .sort((a, b) => a.findings[0].rank - b.findings[0].rank || b.findings.length - a.findings.length)
}
