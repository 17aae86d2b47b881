import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { LITERAL_INPUT } from '../../components/forms/literalInput.ts'
import { SecretField, type SecretInput } from '../../components/forms/SecretField.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { ChannelField, ChannelView, NotificationsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import { notificationsQuery, saveChannel } from './api.ts'
import { subscribeToPush } from './webPush.ts'

interface Props {
  readonly view: NotificationsView
  /** The channel to edit, or null to add one. */
  readonly before: ChannelView | null

  /** Fixes the type of a new channel. */
  readonly onlyKind?: string | undefined
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** The browser supplies the values of a push channel. */
const PUSH_KIND = 'push'
const DEFAULT_KIND = 'email'

/** Shows the fields that the server defines for the channel type. */
export function ChannelForm({ view, before, onlyKind, onDone, onCancel }: Props) {
  const findKind = (id: string) =>
    view.kinds.find((option) => option.kind === id) ?? { title: '', fields: [] }
  const form = useSettingsForm({
    stored: before,
    toValues: (stored) => ({
      kind: stored?.kind ?? onlyKind ?? DEFAULT_KIND,
      name: stored?.name ?? '',
      values: (stored?.values ?? {}) as Readonly<Record<string, SecretInput>>,
    }),
    save: async ({ kind, name, values }, loaded) => {
      const { title, fields } = findKind(kind)
      const entered = fields.flatMap(({ id }) => (values[id] ? [[id, values[id]] as const] : []))
      const channel = {
        kind,
        name: name.trim() || title,
        values:
          kind === PUSH_KIND && !loaded ? await subscribeToPush(view.pushKey) : Object.fromEntries(entered),
        forget: fields.map(({ id }) => id).filter((id) => values[id] === null),
      }
      await saveChannel(loaded?.id ?? null, channel, loaded?.version)
    },
    reload: async () => (await refetchQuery(notificationsQuery)).channels.find(({ id }) => id === before?.id),
    onSaved: onDone,
    // Any of the other fields can decide where a secret is sent.
    keep: ({ kind, values }) =>
      findKind(kind).fields.some(({ id, secret }) => secret && values[id]) ? { values } : {},
    labels: {
      name: 'Display name',
      values: '',
      ...Object.fromEntries(findKind(before?.kind ?? '').fields.map(({ id, label }) => [id, label])),
    },
  })
  const { kind, name, values } = form.values
  const { title, fields } = findKind(kind)
  const isPush = kind === PUSH_KIND
  // The server ties the secrets to the exact values of these fields.
  const hasOtherPlace = fields.some(
    ({ id, place }) => place && (values[id] ?? '').trim() !== (form.loaded?.values[id] ?? ''),
  )
  // Types share field IDs, and the secret URL of one would appear unmasked as the address of another.
  const changeKind = (next: string) => form.update({ kind: next, values: {} })
  return (
    <Form
      submitLabel={before ? 'Save' : 'Add'}
      busyLabel="Saving…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onCancel}
    >
      {!before && !onlyKind && (
        <Select
          label="Type"
          value={kind}
          options={view.kinds.map((option) => [option.kind, option.title] as const)}
          onChange={changeKind}
        />
      )}
      <Field
        label="Display name"
        value={name}
        onChange={(event) => form.update({ name: event.target.value })}
        placeholder={title}
        maxLength={40}
      />
      {isPush ? (
        <p className="entry-hint">
          This browser will show notifications even when Jarvis is closed. To add another device, open this
          page on that device.
        </p>
      ) : (
        fields.map((field) => (
          <ChannelInput
            key={field.id}
            field={field}
            hasSavedSecret={form.loaded?.secrets.includes(field.id) ?? false}
            hasOtherPlace={hasOtherPlace}
            value={values[field.id]}
            onChange={(value) => form.update({ values: { ...values, [field.id]: value } })}
          />
        ))
      )}
    </Form>
  )
}

interface InputProps {
  readonly field: ChannelField
  /** The server has a secret for this field and does not return it. */
  readonly hasSavedSecret: boolean
  /** The form has another destination than the saved channel. */
  readonly hasOtherPlace: boolean
  readonly value: SecretInput | undefined
  readonly onChange: (value: SecretInput) => void
}

function ChannelInput({ field, hasSavedSecret, hasOtherPlace, value = '', onChange }: InputProps) {
  const { label, choices, secret, optional, hint, example } = field
  if (choices) {
    return (
      <Select
        label={label}
        value={value || (choices[0] ?? '')}
        options={choices.map((option) => [option, option] as const)}
        onChange={onChange}
      />
    )
  }
  const input = {
    ...LITERAL_INPUT,
    label: optional ? `${label} (optional)` : label,
    placeholder: example ?? undefined,
    hint,
    maxLength: 1_000,
    required: !optional,
  }
  return secret ? (
    <SecretField
      {...input}
      noun="value"
      isSaved={hasSavedSecret}
      isOutdated={hasOtherPlace}
      value={value}
      onChange={onChange}
    />
  ) : (
    <Field {...input} type="text" value={value ?? ''} onChange={(event) => onChange(event.target.value)} />
  )
}
