import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import type { PolicyView, TargetRule } from '../../../contract/rest.gen.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { useHasRole } from '../../auth/store.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { updatePolicy } from '../api.ts'
import { AddRuleDialog } from './AddRuleDialog.tsx'
import { formatRule, getReadOnlyRules, getRuleKey, type RuleListName, withoutRule } from './targetRules.ts'

interface Props {
  readonly list: RuleListName
  readonly title: string
  readonly description: string
  readonly view: Versioned<PolicyView>
  readonly onChanged: () => void
}

/** One rule list of the policy. Rules from the server configuration cannot be removed. */
export function TargetRuleList({ list, title, description, view, onChanged }: Props) {
  const isAdmin = useHasRole('admin')
  const [adding, setAdding] = useState(false)
  const [ruleToRemove, setRuleToRemove] = useState<TargetRule | null>(null)
  const clusters = useClusterStore((state) => state.clusters)
  const formatTargets = (rule: TargetRule) => formatRule(rule, (key) => clusters[key]?.header.name ?? key)
  const readOnlyRules = getReadOnlyRules(view, list)
  const editableRules = view.policy[list]
  const close = () => {
    setAdding(false)
    setRuleToRemove(null)
  }
  const closeAndRefresh = () => {
    close()
    onChanged()
  }
  return (
    <Panel
      title={title}
      actions={
        isAdmin && <RowButton label="Add rule" subject={`to ${title}`} onClick={() => setAdding(true)} />
      }
    >
      <p className="dim">{description}</p>
      {readOnlyRules.length + editableRules.length === 0 ? (
        <p>No rules</p>
      ) : (
        <ul className="rows" aria-label={title}>
          {readOnlyRules.map(([rule, source]) => (
            <li key={`${source} ${getRuleKey(rule)}`}>
              <div className="row-main">
                <b>{formatTargets(rule)}</b>
                <Badge>{source}</Badge>
                {source === 'Runs Jarvis' && <span className="row-description">{rule.why}</span>}
              </div>
            </li>
          ))}
          {editableRules.map((rule) => (
            <li key={getRuleKey(rule)}>
              <div className="row-main">
                <b>{formatTargets(rule)}</b>
                {list === 'protected' && <span className="row-description">{rule.why}</span>}
              </div>
              {isAdmin && (
                <RowButton
                  label="Remove"
                  subject={formatTargets(rule)}
                  danger
                  onClick={() => setRuleToRemove(rule)}
                />
              )}
            </li>
          ))}
        </ul>
      )}
      {adding && <AddRuleDialog list={list} title={title} onClose={close} onDone={closeAndRefresh} />}
      {ruleToRemove && (
        <RemoveDialog
          title="Remove this rule?"
          confirmLabel="Remove rule"
          remove={() => updatePolicy(withoutRule(list, ruleToRemove))}
          onDone={closeAndRefresh}
          onClose={close}
        >
          <p>
            {list === 'protected'
              ? `This rule will no longer protect ${formatTargets(ruleToRemove)}.`
              : `This rule will no longer require a second user for ${formatTargets(ruleToRemove)}.`}{' '}
            Pending approvals must be requested again.
          </p>
        </RemoveDialog>
      )}
    </Panel>
  )
}
