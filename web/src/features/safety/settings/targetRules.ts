import type { Policy, PolicyView, TargetRule } from '../../../contract/rest.gen.ts'

export type TargetKind = 'guest' | 'node' | 'storage'
export type MatchField = 'id' | 'name' | 'tag' | 'pool'
/** The policy's rule lists. */
export type RuleListName = 'protected' | 'twoPersons'

export const targetKinds: readonly TargetKind[] = ['guest', 'node', 'storage']

export const getMatchFields = (kind: TargetKind): readonly MatchField[] =>
  kind === 'guest' ? ['id', 'name', 'tag', 'pool'] : ['name']

/** A rule's form values. */
export interface RuleDraft {
  readonly kind: TargetKind
  readonly by: MatchField
  readonly value: string
  /** Empty for all clusters. */
  readonly cluster: string
  /** The reason. Drafts are stored in the browser under this name. */
  readonly why: string
}

export const emptyRuleDraft: RuleDraft = { kind: 'guest', by: 'id', value: '', cluster: '', why: '' }

export function toTargetRule({ kind, by, value, cluster, why: reason }: RuleDraft): TargetRule {
  const matchField = getMatchFields(kind).includes(by) ? by : 'name'
  const valueFor = (field: MatchField) => (field === matchField ? value.trim() : null)
  return {
    kind,
    cluster: cluster || null,
    id: valueFor('id'),
    name: valueFor('name'),
    tag: valueFor('tag'),
    pool: valueFor('pool'),
    why: reason.trim() || 'it is listed in the settings',
  }
}

/** Describes a rule's targets, such as "guests with tag backup on lab". */
export function formatRule(rule: TargetRule, getClusterName: (cluster: string) => string): string {
  const { kind, id, name, tag, pool, cluster } = rule
  const isSingle = id !== null || name !== null
  const parts = [
    ...(id !== null && name !== null ? [`${name} (${id})`] : [isSingle ? kind : `${kind}s`, id, name]),
    tag !== null && `with tag ${tag}`,
    pool !== null && `in pool ${pool}`,
  ].filter(Boolean)
  return `${parts.join(' ')}${cluster === null ? '' : ` on ${getClusterName(cluster)}`}`
}

/** Two rules with the same key match the same targets. */
export const getRuleKey = ({ kind, cluster, id, name, tag, pool }: TargetRule): string =>
  JSON.stringify([kind, cluster, id, name, tag, pool])

export const withRule =
  (list: RuleListName, rule: TargetRule) =>
  (policy: Policy): Policy => ({
    ...policy,
    [list]: [...policy[list].filter((other) => getRuleKey(other) !== getRuleKey(rule)), rule],
  })

export const withoutRule =
  (list: RuleListName, rule: TargetRule) =>
  (policy: Policy): Policy => ({
    ...policy,
    [list]: policy[list].filter((other) => getRuleKey(other) !== getRuleKey(rule)),
  })

/** The rules that cannot be edited in the dashboard, each with its source. */
export const getReadOnlyRules = (
  {
    configuredProtected,
    configuredTwoPersons: configuredSecondApprover,
    selfProtected: jarvisTargets,
  }: Omit<PolicyView, 'version'>,
  list: RuleListName,
): readonly (readonly [TargetRule, 'Runs Jarvis' | 'Configuration'])[] => {
  const configured = list === 'protected' ? configuredProtected : configuredSecondApprover
  return [
    ...(list === 'protected' ? jarvisTargets.map((rule) => [rule, 'Runs Jarvis'] as const) : []),
    ...configured.map((rule) => [rule, 'Configuration'] as const),
  ]
}
