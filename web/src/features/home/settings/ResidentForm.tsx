import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import type { Resident } from '../../../contract/rest.gen.ts'

interface Props {
  readonly resident: Resident
  readonly busy: boolean
  readonly error: unknown
  readonly onSave: (person: Resident) => void
  readonly onCancel: () => void
}

/** One presence source per resident is enough. */
export function ResidentForm({ resident, busy, error, onSave, onCancel }: Props) {
  const [person, setPerson] = useState(resident)
  const set = (change: Partial<Resident>) => setPerson((current) => ({ ...current, ...change }))
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={busy}
      error={error}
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
        label="Home Assistant entity"
        value={person.entity ?? ''}
        onChange={(event) => set({ entity: event.target.value.trim() || null })}
        className="mono"
        placeholder="person.anna"
        hint="A person or device_tracker entity. This is the most reliable source."
        maxLength={255}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Field
        label="Phone IP address"
        value={person.phone ?? ''}
        onChange={(event) => set({ phone: event.target.value.trim() || null })}
        className="mono"
        placeholder="192.168.1.20"
        hint="Reserve it in your router. A node checks it once a minute."
        maxLength={45}
        autoComplete="off"
        spellCheck={false}
      />
      <Field
        label="Face name in Frigate"
        value={person.face ?? ''}
        onChange={(event) => set({ face: event.target.value.trim() || null })}
        hint="Default: the resident’s name"
        maxLength={60}
        autoComplete="off"
      />
    </Form>
  )
}
