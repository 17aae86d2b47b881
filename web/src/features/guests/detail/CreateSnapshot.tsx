import { useState } from 'react'
import type { GuestView } from '../../../contract/hubs.gen.ts'
import { runTool } from '../../actions/runTool.ts'
import { useKillSwitchActive } from '../../approvals/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'

const LEGAL = /^[a-zA-Z][a-zA-Z0-9_-]{1,39}$/

const proposed = () => `s-${new Date().toISOString().slice(0, 16).replace(/[-:]/g, '').replace('T', '-')}`

/** Makes a snapshot of the guest under a name of one's own. */
export function CreateSnapshot({ cluster, guest }: { cluster: string; guest: GuestView }) {
  const [open, setOpen] = useState(false)
  const may = useHasRole('operator')
  const killed = useKillSwitchActive()
  if (!may || guest.template || guest.missing) {
    return null
  }
  return (
    <>
      <button type="button" className="btn" disabled={killed} onClick={() => setOpen(true)}>
        New snapshot
      </button>
      {open && <Asking cluster={cluster} guest={guest} onClose={() => setOpen(false)} />}
    </>
  )
}

interface Props {
  readonly cluster: string
  readonly guest: GuestView
  readonly onClose: () => void
}

function Asking({ cluster, guest, onClose }: Props) {
  const [name, setName] = useState(proposed)
  const [description, setDescription] = useState('')
  const legal = LEGAL.test(name) && name !== 'current'
  return (
    <TitledDialog title={`Snapshot of ${guest.name}`} onClose={onClose}>
      <Form
        submitLabel="Make it"
        canSubmit={legal}
        onCancel={onClose}
        onSubmit={() => {
          onClose()
          void runTool({
            title: `Snapshot ${name} of ${guest.name}`,
            tool: 'create_snapshot',
            args: {
              guest: guest.vmid,
              name,
              cluster,
              ...(description.trim() && { description: description.trim() }),
            },
          })
        }}
      >
        <Field
          label="Name"
          autoFocus
          value={name}
          onChange={(event) => setName(event.target.value)}
          hint="A letter, then letters, digits, dashes and underscores."
          error={legal ? null : '2 to 40 characters, a letter first, not “current”'}
        />
        <Field
          label="Description (optional)"
          maxLength={500}
          value={description}
          onChange={(event) => setDescription(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
