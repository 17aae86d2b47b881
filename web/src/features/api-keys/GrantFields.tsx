import { Field } from '../../components/forms/Field.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { ToolView } from '../../contract/rest.gen.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { tierMeanings } from '../actions/TierBadge.tsx'
import type { GrantDraft } from './apiKeyDraft.ts'

interface Props {
  readonly grant: GrantDraft
  readonly tools: readonly ToolView[]
  readonly clusters: readonly (readonly [string, string])[]
  readonly onChange: (grant: GrantDraft) => void
  readonly onRemove: () => void
}

/** One grant: a tool and the guests and nodes that it may run on. */
export function GrantFields({ grant, tools, clusters, onChange, onRemove }: Props) {
  return (
    <div className="grant">
      <div className="field-row">
        <Select
          label="Tool"
          value={grant.tool}
          placeholder="Select a tool"
          options={tools.map(
            ({ name, tier }) => [name, `${formatToolName(name)} (${tierMeanings[tier]})`] as const,
          )}
          required
          onChange={(tool) => onChange({ ...grant, tool })}
        />
        <Select
          label="Cluster"
          value={grant.cluster}
          options={clusters}
          required
          onChange={(cluster) => onChange({ ...grant, cluster })}
        />
        <Field
          label="Guests"
          value={grant.guests}
          onChange={(event) => onChange({ ...grant, guests: event.target.value })}
          hint="Guest IDs, comma-separated."
          placeholder="101, 102"
          autoComplete="off"
        />
        <Field
          label="Nodes"
          value={grant.nodes}
          onChange={(event) => onChange({ ...grant, nodes: event.target.value })}
          hint="Only for tools that take a node, such as migration."
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
        />
      </div>
      <button type="button" className="btn" onClick={onRemove}>
        Remove grant
      </button>
    </div>
  )
}
