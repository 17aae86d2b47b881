import { useQueryClient } from '@tanstack/react-query'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { PowerReadiness, ShutdownSettings } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { getPowerReadiness, saveShutdownSettings } from './api.ts'
import { getLocation, LocationSelect, toLocationSettings } from './LocationSelect.tsx'
import { applyMoves } from './stages.ts'

interface Props {
  readonly cluster: string
  readonly readiness: PowerReadiness
  readonly onClose: () => void
}

const LABELS = {
  shutdown: '',
  stages: 'Shutdown order',
  timeoutSeconds: 'Force a guest off after',
  location: 'Jarvis runs in',
  jarvisGuest: 'Jarvis runs in',
  jarvisOutside: 'Jarvis runs in',
}

export function ShutdownOrderDialog({ cluster, readiness, onClose }: Props) {
  const queryClient = useQueryClient()
  const refresh = () => queryClient.invalidateQueries({ queryKey: ['power', cluster] })
  const form = useSettingsForm({
    stored: readiness,
    toValues: (stored) => ({
      moves: {} as Readonly<Record<number, number>>,
      timeoutSeconds: String(stored.settings.timeoutSeconds),
      location: getLocation(stored),
    }),
    save: async (values, loaded, order: 'edited' | 'suggested') => {
      const hasMoves = Object.keys(values.moves).length > 0
      const stages = hasMoves ? applyMoves(loaded.guests, values.moves) : (loaded.settings.stages ?? null)
      const request: ShutdownSettings = {
        stages: order === 'edited' ? stages : null,
        timeoutSeconds: Number(values.timeoutSeconds),
        ...toLocationSettings(values.location, loaded),
      }
      await saveShutdownSettings(cluster, request, loaded.version)
    },
    reload: () => getPowerReadiness(cluster).finally(() => void refresh()),
    onSaved: async () => {
      await refresh()
      onClose()
    },
    labels: LABELS,
  })
  const { guests, settings } = form.loaded
  const { moves, timeoutSeconds, location } = form.values

  const stageCount = Math.max(1, ...guests.map(({ stage }) => stage))
  const stageOptions = [
    { value: '0', label: 'Before all others' },
    ...Array.from({ length: stageCount }, (_, index) => ({
      value: String(index + 1),
      label: `Stage ${index + 1}`,
    })),
    { value: String(stageCount + 1), label: 'After all others' },
  ]

  return (
    <TitledDialog title="Shutdown order" onClose={onClose}>
      <Form
        submitLabel="Save order"
        busyLabel="Saving…"
        busy={form.isSaving}
        error={form.error}
        onSubmit={() => form.submit('edited')}
        onCancel={onClose}
        extraActions={
          settings.stages && (
            <button
              type="button"
              className="btn"
              disabled={form.isSaving}
              onClick={() => form.submit('suggested')}
            >
              Use suggested order
            </button>
          )
        }
      >
        <Field
          label="Force a guest off after (seconds)"
          hint="A guest’s own shutdown timeout in Proxmox takes precedence. A shutdown that you request waits at least 180 seconds."
          type="number"
          min={10}
          max={1800}
          required
          value={timeoutSeconds}
          onChange={(event) => form.update({ timeoutSeconds: event.target.value })}
        />
        <LocationSelect
          readiness={form.loaded}
          value={location}
          onChange={(value) => form.update({ location: value })}
        />
        {guests.map((guest) => (
          <Select
            key={guest.vmid}
            label={formatGuest(guest)}
            value={String(moves[guest.vmid] ?? guest.stage)}
            options={stageOptions}
            onChange={(stage) => form.update({ moves: { ...moves, [guest.vmid]: Number(stage) } })}
          />
        ))}
      </Form>
    </TitledDialog>
  )
}
