import { useMutation, useQuery } from '@tanstack/react-query'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { OptionList } from '../../components/forms/OptionList.tsx'
import { ScopeFields } from '../../components/forms/ScopeFields.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { NewApiKey } from '../../contract/rest.gen.ts'
import { messageForCode } from '../../lib/api/messageForCode.ts'
import { getTools } from '../actions/api.ts'
import { useDraft } from '../auth/useDraft.ts'
import { useClusterStore } from '../clusters/store.ts'
import { createApiKey } from './api.ts'
import {
  type ApiKeyDraft,
  emptyApiKeyDraft,
  filterGrantableTools,
  type MaxTier,
  toApiKeyRequest,
  withGrant,
} from './apiKeyDraft.ts'
import { GrantFields } from './GrantFields.tsx'
import { ceilingOptions, expiryOptions, roleOptions } from './keyOptions.ts'
import './api-key-settings.css'

export function CreateApiKeyForm({ onCreated }: { onCreated: (key: NewApiKey) => void }) {
  const [draft, setDraft] = useDraft<ApiKeyDraft>('key', emptyApiKeyDraft)
  const create = useMutation({
    mutationFn: () => createApiKey(toApiKeyRequest(draft)),
    onSuccess: (key) => {
      setDraft(emptyApiKeyDraft)
      onCreated(key)
    },
  })
  const nameError = messageForCode(create.error, 'KEY_TAKEN')
  const isOperator = draft.role === 'operator'
  return (
    <Form
      submitLabel="Create key"
      busyLabel="Creating…"
      busy={create.isPending}
      error={nameError ? null : create.error}
      onSubmit={() => create.mutate()}
    >
      <Field
        label="Name"
        value={draft.name}
        onChange={(event) => setDraft({ ...draft, name: event.target.value })}
        pattern="[a-z0-9][a-z0-9._\-]{0,39}"
        title="1 to 40 lowercase letters, digits, dots, underscores and hyphens, starting with a letter or digit"
        hint="Lowercase letters, digits, dots, underscores and hyphens."
        placeholder="home-automation"
        error={nameError}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required
      />
      <OptionList
        label="Role"
        value={draft.role}
        options={roleOptions}
        onChange={(role) => setDraft({ ...draft, role })}
      />
      {isOperator && (
        <Select
          label="Ceiling"
          hint="The highest tier that runs without approval."
          value={draft.ceiling}
          options={ceilingOptions}
          onChange={(ceiling) => setDraft({ ...draft, ceiling: ceiling as MaxTier })}
        />
      )}
      <Select
        label="Expires"
        value={draft.days}
        options={expiryOptions}
        onChange={(days) => setDraft({ ...draft, days })}
      />
      <ScopeFields value={draft.scope ?? null} onChange={(scope) => setDraft({ ...draft, scope })} />
      {isOperator && <GrantList draft={draft} onChange={setDraft} />}
    </Form>
  )
}

function GrantList({ draft, onChange }: { draft: ApiKeyDraft; onChange: (draft: ApiKeyDraft) => void }) {
  const tools = useQuery({ queryKey: ['tools'], queryFn: () => getTools() })
  const clusters = useClusterStore((state) => state.clusters)
  const clusterOptions = Object.values(clusters).map(({ key, header }) => [key, header.name] as const)
  const { grants } = draft
  return (
    <fieldset className="grants">
      <legend>Grants</legend>
      <p className="entry-hint">
        A grant lets the key run one tool above its ceiling without approval, on the listed targets only.
      </p>
      {grants.map((grant) => (
        <GrantFields
          key={grant.id}
          grant={grant}
          tools={filterGrantableTools(tools.data ?? [])}
          clusters={clusterOptions}
          onChange={(changed) =>
            onChange({ ...draft, grants: grants.map((other) => (other.id === changed.id ? changed : other)) })
          }
          onRemove={() => onChange({ ...draft, grants: grants.filter(({ id }) => id !== grant.id) })}
        />
      ))}
      <ErrorMessage error={tools.error} />
      <div className="inline">
        <button
          type="button"
          className="btn"
          disabled={!tools.data || clusterOptions.length === 0}
          onClick={() => onChange(withGrant(draft, '', clusterOptions[0]?.[0] ?? ''))}
        >
          Add grant
        </button>
      </div>
    </fieldset>
  )
}
