import { type ComponentProps, useState } from 'react'
import type { Resident } from '../../../contract/rest.gen.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'

interface Props {
  readonly before: Resident
  readonly busy: boolean
  readonly refusal: ComponentProps<typeof Form>['error']
  readonly onSave: (person: Resident) => void
  readonly onCancel: () => void
}

/** Somebody, and how it is known where they are: one way is enough. */
export function ResidentForm({ before, busy, refusal, onSave, onCancel }: Props) {
  const [person, setPerson] = useState(before)
  const set = (change: Partial<Resident>) => setPerson((now) => ({ ...now, ...change }))
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={busy}
      error={refusal ?? null}
      onSubmit={() => onSave(person)}
      onCancel={onCancel}
    >
      <Field
        label="Name"
        value={person.name}
        onChange={(event) => set({ name: event.target.value })}
        maxLength={40}
        autoComplete="off"
        required
      />
      <Field
        label="In Home Assistant"
        value={person.entity ?? ''}
        onChange={(event) => set({ entity: event.target.value.trim() || null })}
        className="mono-field"
        placeholder="person.anna"
        hint="A person or device_tracker; best, where there is one."
        maxLength={255}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Field
        label="Address of their phone"
        value={person.phone ?? ''}
        onChange={(event) => set({ phone: event.target.value.trim() || null })}
        className="mono-field"
        placeholder="192.168.1.20"
        hint="Fixed in your router; a node looks for it once a minute."
        maxLength={45}
        autoComplete="off"
        spellCheck={false}
      />
      <Field
        label="What the cameras call their face"
        value={person.face ?? ''}
        onChange={(event) => set({ face: event.target.value.trim() || null })}
        hint="Empty where it is their name."
        maxLength={60}
        autoComplete="off"
      />
    </Form>
  )
}
