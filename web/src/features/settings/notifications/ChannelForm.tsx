import { useState } from 'react'
import { saveChannel } from './api.ts'
import type { ChannelField, ChannelView, NotificationsView } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { subscribeToPush } from './webPush.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'

interface Props {
  readonly view: NotificationsView
  /** The one that is changed; null adds one. */
  readonly before: ChannelView | null
  readonly onDone: () => void
  readonly onCancel: () => void
}

/** Its fields are the browser's own business. */
const BROWSER = 'push'
const USUAL = 'email'

/** A channel by the fields that its kind wants. */
export function ChannelForm({ view, before, onDone, onCancel }: Props) {
  const { busy, refusal, run } = useOrder()
  const [kind, setKind] = useState(before?.kind ?? USUAL)
  const [name, setName] = useState(before?.name ?? '')
  const [values, setValues] = useState<Readonly<Record<string, string>>>(before?.values ?? {})
  const [forget, setForget] = useState<readonly string[]>([])
  const { title = '', fields = [] } = view.kinds.find((each) => each.kind === kind) ?? {}
  const browser = kind === BROWSER
  const send = () =>
    run(async () => {
      const own = fields.flatMap(({ id }) => (values[id] ? [[id, values[id]] as const] : []))
      const given = browser && !before ? await subscribeToPush(view.pushKey) : Object.fromEntries(own)
      await saveChannel(before?.id ?? null, { kind, name: name.trim() || title, values: given, forget })
    }).then((ok) => ok && onDone())
  return (
    <Form
      submitLabel={before ? 'Save' : 'Add it'}
      busyLabel="Saving…"
      busy={busy}
      error={refusal}
      onSubmit={send}
      onCancel={onCancel}
    >
      {!before && (
        <Select
          label="By"
          value={kind}
          options={view.kinds.map((each) => [each.kind, each.title] as const)}
          onChange={setKind}
        />
      )}
      <Field
        label="Name"
        value={name}
        onChange={(event) => setName(event.target.value)}
        placeholder={title}
        hint="By which you know it here."
        maxLength={40}
      />
      {browser ? (
        <p className="entry-hint">
          The browser that you are using now shows messages, also while no page of Jarvis is open. Add each
          phone and computer from itself.
        </p>
      ) : (
        fields.map((field) => (
          <Value
            key={field.id}
            field={field}
            kept={before?.secrets.includes(field.id) ?? false}
            value={values[field.id] ?? ''}
            onChange={(value) => setValues((now) => ({ ...now, [field.id]: value }))}
            dropped={forget.includes(field.id)}
            onDrop={(drop) =>
              setForget((now) => (drop ? [...now, field.id] : now.filter((id) => id !== field.id)))
            }
          />
        ))
      )}
    </Form>
  )
}

interface ValueProps {
  readonly field: ChannelField
  /** The server has one, and does not tell it. */
  readonly kept: boolean
  readonly value: string
  readonly dropped: boolean
  readonly onChange: (value: string) => void
  readonly onDrop: (drop: boolean) => void
}

function Value({ field, kept, value, dropped, onChange, onDrop }: ValueProps) {
  const { label, choices, secret, optional, hint, example } = field
  if (choices) {
    return (
      <Select
        label={label}
        value={value || (choices[0] ?? '')}
        options={choices.map((each) => [each, each] as const)}
        onChange={onChange}
      />
    )
  }
  return (
    <>
      <Field
        label={optional ? `${label}, if it wants one` : label}
        type={secret ? 'password' : 'text'}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        className="mono-field"
        placeholder={example ?? undefined}
        hint={kept ? 'Empty keeps the one that is there.' : hint}
        maxLength={1_000}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        required={!optional && !kept}
      />
      {kept && optional && (
        <label className="tick">
          <input type="checkbox" checked={dropped} onChange={(event) => onDrop(event.target.checked)} />
          <span>Delete the one that is there.</span>
        </label>
      )}
    </>
  )
}
