import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { PowerReadiness, ShutdownSettings } from '../../contract/rest.gen.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { saveShutdownSettings } from './api.ts'
import { getLocation, LocationSelect, toLocationSettings } from './LocationSelect.tsx'
import { applyMoves } from './stages.ts'

interface Props {
  readonly cluster: string
  readonly readiness: PowerReadiness
  readonly onClose: () => void
}

export function ShutdownOrderDialog({ cluster, readiness, onClose }: Props) {
  const { guests, settings } = readiness
  const queryClient = useQueryClient()
  const [moves, setMoves] = useState<Readonly<Record<number, number>>>({})
  const [timeoutSeconds, setTimeoutSeconds] = useState(String(settings.timeoutSeconds))
  const [location, setLocation] = useState(getLocation(readiness))
  const save = useMutation({
    mutationFn: (stages: ShutdownSettings['stages']) =>
      saveShutdownSettings(cluster, {
        stages: stages ?? null,
        timeoutSeconds: Number(timeoutSeconds),
        ...toLocationSettings(location, readiness),
      }),
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: ['power', cluster] })
      onClose()
    },
  })

  const stageCount = Math.max(1, ...guests.map(({ stage }) => stage))
  const stageOptions = [
    { value: '0', label: 'Before all others' },
    ...Array.from({ length: stageCount }, (_, index) => ({
      value: String(index + 1),
      label: `Stage ${index + 1}`,
    })),
    { value: String(stageCount + 1), label: 'After all others' },
  ]
  const isOwnOrder = Boolean(settings.stages) || Object.keys(moves).length > 0

  return (
    <TitledDialog title="Shutdown order" onClose={onClose}>
      <Form
        submitLabel="Save order"
        busyLabel="Saving…"
        busy={save.isPending}
        error={save.error}
        onSubmit={() => save.mutate(isOwnOrder ? applyMoves(guests, moves) : null)}
        onCancel={onClose}
        extraActions={
          settings.stages && (
            <button type="button" className="btn" disabled={save.isPending} onClick={() => save.mutate(null)}>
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
          onChange={(event) => setTimeoutSeconds(event.target.value)}
        />
        <LocationSelect readiness={readiness} value={location} onChange={setLocation} />
        {guests.map((guest) => (
          <Select
            key={guest.vmid}
            label={formatGuest(guest)}
            value={String(moves[guest.vmid] ?? guest.stage)}
            options={stageOptions}
            onChange={(stage) => setMoves({ ...moves, [guest.vmid]: Number(stage) })}
          />
        ))}
      </Form>
    </TitledDialog>
  )
}
