import { expect, it } from 'vitest'
import { buildAuditRow } from '../../../../tests/support/toolFixtures.ts'
import { EMPTY_AUDIT_FILTER, isExportTruncated, toAuditFilter } from './auditFilter.ts'
import { getActionResult, getEntryResult } from './auditRows.ts'

it.each([
  [{ verdict: 'ALLOW_LOGGED', part: 'intent' }, 'Allowed', 'info'],
  [{ verdict: 'DENY_KILL' }, 'Refused: kill switch', 'bad'],
  [{ verdict: 'DENY_STATE', text: '{"cause":"TargetsChanged"}' }, 'Plan changed', 'warn'],
  [{ verdict: 'NEEDS_HUMAN' }, 'Confirmation requested', 'warn'],
  [{ verdict: 'KILL_ON', part: 'decision' }, 'Kill switch turned on', 'info'],
  [{ part: 'outcome', text: '{"outcome":"Completed","milliseconds":3}' }, 'Completed', 'ok'],
  [{ part: 'outcome', text: '{"outcome":"Failed","text":"The guest is locked."}' }, 'Failed', 'bad'],
  [{ part: 'outcome', text: '{"outcome":"Unknown"}' }, 'Unknown', 'warn'],
  [{ part: 'reconciled', text: '{"outcome":"Failed"}' }, 'Failed', 'bad'],
  [{ part: 'outcome', text: null }, 'Ended', 'neutral'],
  [{ part: 'outcome', text: '{"outcome":' }, 'Ended', 'neutral'],
] as const)('%o has the result %s', (change, label, tone) => {
  expect(getEntryResult(buildAuditRow(1, change))).toEqual({ label, tone })
})

it.each([
  ['succeeded', 'ALLOW_LOGGED', 'Completed', 'ok'],
  ['unknown', 'ALLOW_LOGGED', 'Unknown', 'warn'],
  ['denied', 'NEEDS_HUMAN', 'Denied', 'bad'],
  ['refused', 'DENY_KILL', 'Refused: kill switch', 'bad'],
  ['refused', 'NEEDS_FACTOR', 'Refused', 'bad'],
] as const)('labels a %s action with the verdict %s as %s', (result, verdict, label, tone) => {
  expect(getActionResult({ result, verdict })).toEqual({ label, tone })
})

it('labels a renewed plan as changed', () => {
  const result = getActionResult({ result: 'refused', verdict: 'DENY_STATE', hasChangedPlan: true })
  expect(result).toEqual({ label: 'Plan changed', tone: 'warn' })
})

it('labels a withdrawn request as withdrawn', () => {
  const result = getActionResult({ result: 'denied', verdict: 'NEEDS_HUMAN', isWithdrawn: true })
  expect(result).toEqual({ label: 'Withdrawn', tone: 'neutral' })
})

it('includes both dates in full, in local time', () => {
  const { from, until } = toAuditFilter({ ...EMPTY_AUDIT_FILTER, from: '2026-03-01', until: '2026-03-01' })
  expect([from, until]).toEqual([new Date(2026, 2, 1).toISOString(), new Date(2026, 2, 2).toISOString()])
  expect(toAuditFilter(EMPTY_AUDIT_FILTER)).toEqual(EMPTY_AUDIT_FILTER)
})

it('detects a truncated export by its last line', () => {
  expect(isExportTruncated('{"seq":2}\n{"seq":1}\n{"next":1}\n')).toBe(true)
  expect(isExportTruncated('{"seq":2}\n{"seq":1}\n')).toBe(false)
  expect(isExportTruncated('')).toBe(false)
})

it.each([
  ['succeeded', 'verified', 'Verified', 'ok'],
  ['succeeded', 'notConfirmed', 'Not confirmed', 'warn'],
  ['succeeded', 'unverifiable', 'Cannot be verified', 'neutral'],
  ['failed', 'notConfirmed', 'Failed', 'bad'],
] as const)('labels an action that %s and is %s', (result, state, label, tone) => {
  const verification = { state, detail: 'a detail' }
  expect(getActionResult({ result, verdict: 'ALLOW_LOGGED', verification })).toEqual({ label, tone })
})
