import { useMutation } from '@tanstack/react-query'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { messageForCode } from '../../../lib/api/messageForCode.ts'
import { capitalize } from '../../../lib/format.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { updatePolicy } from '../api.ts'
import {
  emptyRuleDraft,
  getMatchFields,
  type MatchField,
  type RuleListName,
  type TargetKind,
  targetKinds,
  toTargetRule,
  withRule,
} from './targetRules.ts'

interface Props {
  readonly list: RuleListName
  readonly title: string
  readonly onClose: () => void
  readonly onDone: () => void
}

const fieldLabels: Readonly<Record<MatchField, string>> = {
  id: 'Guest ID',
  name: 'Name',
  tag: 'Tag',
  pool: 'Pool',
}

export function AddRuleDialog({ list, title, onClose, onDone }: Props) {
  const [draft, setDraft] = useDraft(`rule ${list}`, emptyRuleDraft)
  const clusters = useClusterStore((state) => state.clusters)
  const add = useMutation({
    mutationFn: () => updatePolicy(withRule(list, toTargetRule(draft))),
    onSuccess: onDone,
  })
  const matchFields = getMatchFields(draft.kind)
  const matchField = matchFields.includes(draft.by) ? draft.by : 'name'
  const valueError = messageForCode(add.error, 'DENY_ARGS')
  return (
    <TitledDialog title={`Add rule: ${title}`} onClose={onClose}>
      <Form
        submitLabel="Add rule"
        busyLabel="Adding…"
        busy={add.isPending}
        error={valueError ? null : add.error}
        onSubmit={() => add.mutate()}
        onCancel={onClose}
      >
        <div className="field-row">
          <Select
            label="Target type"
            value={draft.kind}
            options={targetKinds.map((kind) => [kind, capitalize(kind)] as const)}
            onChange={(kind) => setDraft({ ...draft, kind: kind as TargetKind })}
          />
          <Select
            label="Match by"
            value={matchField}
            options={matchFields.map((field) => [field, fieldLabels[field]] as const)}
            onChange={(field) => setDraft({ ...draft, by: field as MatchField })}
          />
        </div>
        <Field
          label={fieldLabels[matchField]}
          value={draft.value}
          onChange={(event) => setDraft({ ...draft, value: event.target.value })}
          hint={matchField === 'id' ? '100 to 999999999.' : 'Must match the value in Proxmox exactly.'}
          error={valueError}
          inputMode={matchField === 'id' ? 'numeric' : undefined}
          maxLength={100}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
        <Select
          label="Cluster"
          value={draft.cluster}
          options={[
            ['', 'All clusters'],
            ...Object.values(clusters).map(({ key, header }) => [key, header.name] as const),
          ]}
          onChange={(cluster) => setDraft({ ...draft, cluster })}
        />
        {list === 'protected' && (
          <Field
            label="Reason (optional)"
            value={draft.why}
            onChange={(event) => setDraft({ ...draft, why: event.target.value })}
            hint="Shown when an action is denied."
            placeholder="it is the network router"
            maxLength={100}
            autoComplete="off"
          />
        )}
      </Form>
    </TitledDialog>
  )
}
