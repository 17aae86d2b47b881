import { expect, it } from 'vitest'
import type { Finding } from '../../../contract/rest.gen.ts'
import { groupByKind } from './groupByKind.ts'

const buildFinding = (kind: string, rank: number, group: string | null) => ({ kind, rank, group }) as Finding

const getKinds = (findings: readonly Finding[]) =>
  groupByKind(findings).map((entry) => entry.findings.map(({ kind }) => kind))

it('joins the kinds of one group, with the most important finding first', () => {
  const findings = [
    buildFinding('backup-guest-no-job', 5, 'backup'),
    buildFinding('old-snapshot', 3, 'old-snapshot'),
    buildFinding('no-backup', 1, 'backup'),
  ]

  expect(getKinds(findings)).toEqual([['no-backup', 'backup-guest-no-job'], ['old-snapshot']])
})

it('groups findings without a group by their kind', () => {
  const findings = [buildFinding('a', 1, null), buildFinding('b', 2, null), buildFinding('a', 3, null)]

  expect(getKinds(findings)).toEqual([['a', 'a'], ['b']])
})
