import { getTools } from '../../actions/api.ts'
import { createApiKey } from '../safety/api.ts'
import type { NewApiKey } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'
import { emptyApiKeyDraft, type MaxTier, filterGrantableTools, type ApiKeyDraft, type ApiKeyRole, toApiKeyRequest, withGrant } from './apiKeyDraft.ts'
import { GrantFields } from './GrantFields.tsx'
import './api-key-settings.css'

const roles: readonly { readonly role: ApiKeyRole; readonly words: string }[] = [
  { role: 'viewer', words: 'Reads, and nothing else.' },
  { role: 'operator', words: 'Also acts: alone up to its ceiling; what is above waits for a person.' },
]
const ceilings = [
  ['green', 'GREEN: it reads'],
  ['yellow', 'YELLOW: it starts, snapshots and backs up'],
] as const
const lifetimes = [
  ['7', '7 days'],
  ['30', '30 days'],
  ['90', '90 days'],
  ['365', 'a year'],
  ['', 'until it is revoked'],
] as const

export function CreateApiKeyForm({ onMade }: { onMade: (made: NewApiKey) => void }) {
  const { busy, refusal, run } = useOrder()
  const [draft, setDraft] = useDraft<ApiKeyDraft>('key', emptyApiKeyDraft)
  const taken = refusal?.code === 'KEY_TAKEN'
  const acts = draft.role === 'operator'
  const send = () =>
    run(async () => {
      const made = await createApiKey(toApiKeyRequest(draft))
      setDraft(emptyApiKeyDraft)
      onMade(made)
    })
  return (
    <Form submitLabel="Make a key" busyLabel="Making it…" busy={busy} error={taken ? null : refusal} onSubmit={send}>
      <Field
        label="Name"
        value={draft.name}
        onChange={(event) => setDraft({ ...draft, name: event.target.value })}
        pattern="[a-z0-9][a-z0-9._\-]{0,39}"
        title="1 to 40 lower-case letters, digits, dots, underscores and hyphens, beginning with a letter or digit"
        hint="What will use it. Lower-case letters, digits, dot, underscore and hyphen."
        placeholder="home-automation"
        error={taken ? refusal.words : null}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <fieldset className="pick">
        <legend>Role</legend>
        {roles.map(({ role, words }) => (
          <label key={role}>
            <input
              type="radio"
              name="key-role"
              checked={draft.role === role}
              onChange={() => setDraft({ ...draft, role })}
            />
            <b>{role}</b>
            <span>{words}</span>
          </label>
        ))}
      </fieldset>
      {acts && (
        <Select
          label="Acts alone up to"
          value={draft.ceiling}
          options={ceilings}
          onChange={(ceiling) => setDraft({ ...draft, ceiling: ceiling as MaxTier })}
        />
      )}
      <Select
        label="Good for"
        value={draft.days}
        options={lifetimes}
        onChange={(days) => setDraft({ ...draft, days })}
      />
      {acts && <Grants draft={draft} onDraft={setDraft} />}
    </Form>
  )
}

/** What it needs no person for though it is above its ceiling: a tool, on these targets alone. */
function Grants({ draft, onDraft }: { draft: ApiKeyDraft; onDraft: (draft: ApiKeyDraft) => void }) {
  const { value } = useAnswer('tools', getTools)
  const all = useClusterStore((clusters) => clusters.clusters)
  const clusters = Object.values(all).map(({ key, header }) => [key, header.name] as const)
  const { grants } = draft
  return (
    <fieldset className="grants">
      <legend>Grants</legend>
      <p className="entry-hint">
        What it may do above its ceiling without a person: one tool, on the targets that you name and on no
        others.
      </p>
      {grants.map((grant) => (
        <GrantFields
          key={grant.id}
          grant={grant}
          tools={filterGrantableTools(value ?? [])}
          clusters={clusters}
          onChange={(next) =>
            onDraft({ ...draft, grants: grants.map((each) => (each.id === next.id ? next : each)) })
          }
          onRemove={() => onDraft({ ...draft, grants: grants.filter(({ id }) => id !== grant.id) })}
        />
      ))}
      <div className="form-buttons">
        <button
          type="button"
          className="btn"
          disabled={value === null || clusters.length === 0}
          onClick={() => onDraft(withGrant(draft, '', clusters[0]?.[0] ?? ''))}
        >
          Add a grant
        </button>
      </div>
    </fieldset>
  )
}
