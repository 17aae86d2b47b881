import type {
  AccessScope,
  ApiKeyRequest,
  ApiKeyView,
  Grant,
  Target,
  ToolView,
} from '../../contract/rest.gen.ts'
import { formatTokenLifetime } from '../../lib/auth/tokenLifetime.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { formatTarget, useClusterStore } from '../clusters/store.ts'

export type ApiKeyRole = 'viewer' | 'operator'
export type MaxTier = 'green' | 'yellow'

/** A grant's form values. Guests and nodes are comma-separated lists. */
export interface GrantDraft {
  /** Identifies the row in the form. */
  readonly id: number
  readonly tool: string
  readonly cluster: string
  readonly guests: string
  readonly nodes: string
}

export interface ApiKeyDraft {
  readonly scope?: AccessScope | null
  readonly name: string
  readonly role: ApiKeyRole
  readonly ceiling: MaxTier
  /** Days until the key expires. Empty for no expiry. */
  readonly days: string
  readonly grants: readonly GrantDraft[]
}

export const emptyApiKeyDraft: ApiKeyDraft = {
  name: '',
  role: 'viewer',
  ceiling: 'green',
  days: '90',
  grants: [],
}

const splitList = (text: string): readonly string[] => [...new Set(text.split(/[\s,]+/).filter(Boolean))]

function getTargets({ cluster, guests, nodes }: GrantDraft): readonly Target[] {
  const toTargets = (kind: Target['kind'], ids: string) => splitList(ids).map((id) => ({ cluster, kind, id }))
  return [...toTargets('guest', guests), ...toTargets('node', nodes)]
}

/** A viewer key is read-only, so the form's ceiling and grants are ignored for it. */
export function toApiKeyRequest(draft: ApiKeyDraft): ApiKeyRequest {
  const { name, role, ceiling, days, grants, scope } = draft
  const isOperator = role === 'operator'
  return {
    name: name.trim(),
    role,
    ceiling: isOperator ? ceiling : 'green',
    days: days === '' ? null : Number(days),
    grants: isOperator ? grants.map((grant) => ({ tool: grant.tool, targets: getTargets(grant) })) : [],
    scope: scope ?? null,
  }
}

export const withGrant = (draft: ApiKeyDraft, tool: string, cluster: string): ApiKeyDraft => ({
  ...draft,
  grants: [
    ...draft.grants,
    { id: Math.max(0, ...draft.grants.map(({ id }) => id)) + 1, tool, cluster, guests: '', nodes: '' },
  ],
})

/** Read-only tools need no grant, and tools that control a host cannot be granted. */
export const filterGrantableTools = (tools: readonly ToolView[]): readonly ToolView[] =>
  tools.filter(
    ({ tier, connected, userOnly }) => connected && !userOnly && (tier === 'yellow' || tier === 'red'),
  )

/** "Stop VM on web (101), db (102) in Lab" */
export function formatGrant({ tool, targets }: Grant, getClusterName: (cluster: string) => string): string {
  const formatTargets = (cluster: string) =>
    targets
      .filter((target) => target.cluster === cluster)
      .map(({ kind, id }) => formatTarget(useClusterStore.getState().clusters[cluster], `${kind}/${id}`))
  const clusters = [...new Set(targets.map(({ cluster }) => cluster))]
  const parts = clusters.map(
    (cluster) => `${formatTargets(cluster).join(', ')} in ${getClusterName(cluster)}`,
  )
  return `${formatToolName(tool)} on ${parts.join('; ')}`
}

export const describeApiKey = (key: ApiKeyView, now: number): string =>
  `Created by ${key.owner}, ${formatTimestamp(key.createdAt)} · ${formatTokenLifetime(key, now)}`
