import type { Policy, PolicyView, TargetRule } from '../../../contract/rest.gen.ts'

export type TargetKind = 'guest' | 'node' | 'storage'
export type MatchField = 'id' | 'name' | 'tag' | 'pool'
/** Which list of the policy. */
export type RuleListName = 'protected' | 'twoPersons'

export const targetKinds: readonly TargetKind[] = ['guest', 'node', 'storage']

export const getMatchFields = (kind: TargetKind): readonly MatchField[] =>
  kind === 'guest' ? ['id', 'name', 'tag', 'pool'] : ['name']

/** A rule as it is filled in. */
export interface RuleDraft {
  readonly kind: TargetKind
  readonly by: MatchField
  readonly value: string
  /** Empty for any. */
  readonly cluster: string
  readonly why: string
}

export const emptyRuleDraft: RuleDraft = { kind: 'guest', by: 'id', value: '', cluster: '', why: '' }

export function toTargetRule({ kind, by, value, cluster, why }: RuleDraft): TargetRule {
  const way = getMatchFields(kind).includes(by) ? by : 'name'
  const given = (which: MatchField) => (which === way ? value.trim() : null)
  return {
    kind,
    cluster: cluster || null,
    id: given('id'),
    name: given('name'),
    tag: given('tag'),
    pool: given('pool'),
    why: why.trim() || 'it is listed in the settings',
  }
}

/** Which targets it means, as one would say it: "guests with the tag backup, on lab". */
export function formatRule(rule: TargetRule, nameOf: (cluster: string) => string): string {
  const { kind, id, name, tag, pool, cluster } = rule
  const one = id !== null || name !== null
  const parts = [
    one ? kind : `${kind}s`,
    id,
    name !== null && (id === null ? name : `called ${name}`),
    tag !== null && `with the tag ${tag}`,
    pool !== null && `in the pool ${pool}`,
  ].filter(Boolean)
  return `${parts.join(' ')}${cluster === null ? '' : `, on ${nameOf(cluster)}`}`
}

/** One rule as text, by which two are the same. */
export const getRuleKey = ({ kind, cluster, id, name, tag, pool }: TargetRule): string =>
  JSON.stringify([kind, cluster, id, name, tag, pool])

export const withRule =
  (list: RuleListName, rule: TargetRule) =>
  (now: Policy): Policy => ({
    ...now,
    [list]: [...now[list].filter((each) => getRuleKey(each) !== getRuleKey(rule)), rule],
  })

export const withoutRule =
  (list: RuleListName, rule: TargetRule) =>
  (now: Policy): Policy => ({ ...now, [list]: now[list].filter((each) => getRuleKey(each) !== getRuleKey(rule)) })

/** Those that nothing on this page changes, and why not. */
export const getReadOnlyRules = (
  { configuredProtected, configuredTwoPersons, own }: PolicyView,
  list: RuleListName,
): readonly (readonly [TargetRule, string])[] => {
  const configured = list === 'protected' ? configuredProtected : configuredTwoPersons
  return [
    ...(list === 'protected' ? own.map((rule) => [rule, 'Jarvis itself'] as const) : []),
    ...configured.map((rule) => [rule, 'configuration'] as const),
  ]
}
