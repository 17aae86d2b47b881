import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { ChannelField, ChannelView, NotificationsView } from '../../contract/rest.gen.ts'
import { saveChannel } from './api.ts'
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
  const [kind, setKind] = useState(before?.kind ?? onlyKind ?? DEFAULT_KIND)
  const [name, setName] = useState(before?.name ?? '')
  const [values, setValues] = useState<Readonly<Record<string, string>>>(before?.values ?? {})
  const [deletedSecrets, setDeletedSecrets] = useState<readonly string[]>([])
  const { title = '', fields = [] } = view.kinds.find((option) => option.kind === kind) ?? {}
  const isPush = kind === PUSH_KIND
  // Types share field IDs, and the secret URL of one would appear unmasked as the address of another.
  const changeKind = (next: string) => {
    setKind(next)
    setValues({})
  }
  const save = useMutation({
    mutationFn: async () => {
      const entered = fields.flatMap(({ id }) => (values[id] ? [[id, values[id]] as const] : []))
      const channelValues =
        isPush && !before ? await subscribeToPush(view.pushKey) : Object.fromEntries(entered)
      await saveChannel(before?.id ?? null, {
        kind,
        name: name.trim() || title,
        values: channelValues,
        forget: deletedSecrets,
      })
    },
    onSuccess: () => onDone(),
  })
  return (
    <Form
      submitLabel={before ? 'Save' : 'Add'}
      busyLabel="Saving…"
      busy={save.isPending}
      error={save.error}
      onSubmit={() => save.mutate()}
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
        onChange={(event) => setName(event.target.value)}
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
            hasSavedSecret={before?.secrets.includes(field.id) ?? false}
            value={values[field.id] ?? ''}
            onChange={(value) => setValues((current) => ({ ...current, [field.id]: value }))}
            isDeleted={deletedSecrets.includes(field.id)}
            onDeleteChange={(isDeleted) =>
              setDeletedSecrets((current) =>
                isDeleted ? [...current, field.id] : current.filter((id) => id !== field.id),
              )
            }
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
  readonly value: string
  readonly isDeleted: boolean
  readonly onChange: (value: string) => void
  readonly onDeleteChange: (isDeleted: boolean) => void
}

function ChannelInput({ field, hasSavedSecret, value, isDeleted, onChange, onDeleteChange }: InputProps) {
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
  return (
    <>
      <Field
        label={optional ? `${label} (optional)` : label}
        type={secret ? 'password' : 'text'}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        className="mono"
        placeholder={example ?? undefined}
        hint={hasSavedSecret ? 'Leave empty to keep the saved value.' : hint}
        maxLength={1_000}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required={!optional && !hasSavedSecret}
      />
      {hasSavedSecret && optional && (
        <Checkbox label="Delete the saved value" checked={isDeleted} onChange={onDeleteChange} />
      )}
    </>
  )
}
