import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import type { Resident } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { replaceNamed } from '../../../lib/replaceNamed.ts'
import { HOME_EDITING, type HomeSetup, savePresence } from './homeEditing.ts'

interface Props {
  readonly setup: HomeSetup
  /** Null adds a resident. */
  readonly resident: Resident | null
  readonly onClose: () => void
}

const NEW_RESIDENT: Resident = { name: '', entity: null, phone: null, face: null }

/** One presence source per resident is enough. */
export function ResidentForm({ setup, resident, onClose }: Props) {
  const [opened] = useState(setup)
  const form = useSettingsForm({
    ...HOME_EDITING,
    stored: opened,
    toValues: ({ settings }) =>
      settings.presence.people.find(({ name }) => name === resident?.name) ?? resident ?? NEW_RESIDENT,
    save: (values, loaded) =>
      savePresence(loaded, { people: replaceNamed(loaded.settings.presence.people, resident, values) }),
    onSaved: onClose,
  })
  const { values: person, update: set } = form
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onClose}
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
