import { updatePolicy } from './api.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'
import { withRule, type MatchField, emptyRuleDraft, type TargetKind, targetKinds, type RuleListName, toTargetRule, getMatchFields } from './targetRules.ts'

interface Props {
  readonly list: RuleListName
  readonly title: string
  readonly onClose: () => void
  readonly onDone: () => void
}

const labels: Readonly<Record<MatchField, string>> = { id: 'Number', name: 'Name', tag: 'Tag', pool: 'Pool' }

/** A new rule: what kind of thing, which of them, and why. */
export function AddRuleDialog({ list, title, onClose, onDone }: Props) {
  const { busy, refusal, run } = useOrder()
  const [draft, setDraft] = useDraft(`rule ${list}`, emptyRuleDraft)
  const all = useClusterStore((clusters) => clusters.clusters)
  const ways = getMatchFields(draft.kind)
  const by = ways.includes(draft.by) ? draft.by : 'name'
  const wrong = refusal?.code === 'DENY_ARGS'
  const send = () =>
    run(async () => {
      await updatePolicy(withRule(list, toTargetRule(draft)))
      onDone()
    })
  return (
    <TitledDialog title={`${title}: a new rule`} onClose={onClose}>
      <Form
        submitLabel="Add"
        busyLabel="Adding…"
        busy={busy}
        error={wrong ? null : refusal}
        onSubmit={send}
        onCancel={onClose}
      >
        <div className="entry-pair">
          <Select
            label="What"
            value={draft.kind}
            options={targetKinds.map((kind) => [kind, kind])}
            onChange={(kind) => setDraft({ ...draft, kind: kind as TargetKind })}
          />
          <Select
            label="By"
            value={by}
            options={ways.map((way) => [way, labels[way].toLowerCase()])}
            onChange={(way) => setDraft({ ...draft, by: way as MatchField })}
          />
        </div>
        <Field
          label={labels[by]}
          value={draft.value}
          onChange={(event) => setDraft({ ...draft, value: event.target.value })}
          hint={by === 'id' ? 'Of the guest: 100 to 999999999.' : 'Exactly as Proxmox has it.'}
          error={wrong ? refusal.words : null}
          inputMode={by === 'id' ? 'numeric' : undefined}
          maxLength={100}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          required
        />
        <Select
          label="On"
          value={draft.cluster}
          options={[
            ['', 'every cluster'],
            ...Object.values(all).map(({ key, header }) => [key, header.name] as const),
          ]}
          onChange={(cluster) => setDraft({ ...draft, cluster })}
        />
        {list === 'protected' && (
          <Field
            label="Why (optional)"
            value={draft.why}
            onChange={(event) => setDraft({ ...draft, why: event.target.value })}
            hint="Said to whoever is refused."
            placeholder="it is the router of the house"
            maxLength={100}
            autoComplete="off"
          />
        )}
      </Form>
    </TitledDialog>
  )
}
