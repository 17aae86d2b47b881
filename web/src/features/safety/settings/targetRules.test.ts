import { describe, expect, it } from 'vitest'
import type { Policy, PolicyView, TargetRule } from '../../../contract/rest.gen.ts'
import { ApiError } from '../../../lib/api/http.ts'
import { findInvalidLimit, withLimits } from './policyLimits.ts'
import {
  emptyRuleDraft,
  formatRule,
  getReadOnlyRules,
  toTargetRule,
  withoutRule,
  withRule,
} from './targetRules.ts'

const rule = (change: Partial<TargetRule>): TargetRule => ({
  kind: 'guest',
  cluster: null,
  id: null,
  name: null,
  tag: null,
  pool: null,
  why: 'so',
  ...change,
})
const policy: Policy = {
  protected: [rule({ id: '101' })],
  twoPersons: [rule({ id: '101' })],
  writesPerHour: 30,
  writesPerIncident: 3,
  requestsPerMinute: 10,
  approvalMinutes: 5,
}

describe('toTargetRule', () => {
  it('sets only the selected match field', () => {
    expect(
      toTargetRule({
        ...emptyRuleDraft,
        by: 'tag',
        value: ' router ',
        cluster: 'lab',
        why: 'no net without it',
      }),
    ).toEqual(rule({ tag: 'router', cluster: 'lab', why: 'no net without it' }))
  })

  it('matches nodes by name and uses a default reason', () => {
    expect(toTargetRule({ ...emptyRuleDraft, kind: 'node', by: 'tag', value: 'pve1' })).toEqual(
      rule({ kind: 'node', name: 'pve1', why: 'it is listed in the settings' }),
    )
  })
})

it.each([
  [rule({ id: '101' }), 'guest 101'],
  [rule({ name: 'router' }), 'guest router'],
  [rule({ id: '101', name: 'router' }), 'router (101)'],
  [rule({ tag: 'infra', cluster: 'lab' }), 'guests with tag infra on The lab'],
  [rule({ pool: 'prod' }), 'guests in pool prod'],
  [rule({ kind: 'node', id: 'pve1' }), 'node pve1'],
])('formats %o as %s', (targetRule, expected) => {
  expect(formatRule(targetRule, (key) => `The ${key}`)).toBe(expected)
})

it('adds a rule once and changes only the given list', () => {
  const updated = withRule('protected', rule({ id: '101', why: 'another reason' }))(policy)
  expect(updated.protected).toEqual([rule({ id: '101', why: 'another reason' })])
  expect(updated.twoPersons).toEqual(policy.twoPersons)
  expect(withoutRule('twoPersons', rule({ id: '101' }))(policy)).toEqual({ ...policy, twoPersons: [] })
  expect(withoutRule('protected', rule({ id: '102' }))(policy)).toEqual(policy)
})

it('lists the guest that runs Jarvis as a read-only protected target', () => {
  const [jarvisTargets, one, two] = [rule({ id: '1' }), rule({ id: '2' }), rule({ id: '3' })]
  const view = {
    selfProtected: [jarvisTargets],
    configuredProtected: [one],
    configuredTwoPersons: [two],
  } as unknown as PolicyView
  expect(getReadOnlyRules(view, 'protected')).toEqual([
    [jarvisTargets, 'Runs Jarvis'],
    [one, 'Configuration'],
  ])
  expect(getReadOnlyRules(view, 'twoPersons')).toEqual([[two, 'Configuration']])
})

it('finds the limit in a server error and applies edited limits', () => {
  expect(findInvalidLimit(new ApiError(400, { argument: 'approvalMinutes' }))).toBe('approvalMinutes')
  expect(findInvalidLimit(new ApiError(403, { detail: 'approvalMinutes is locked.' }))).toBeNull()
  expect(withLimits({ approvalMinutes: '7' })(policy)).toEqual({ ...policy, approvalMinutes: 7 })
})
