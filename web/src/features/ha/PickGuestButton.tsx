import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { openActionDialog } from '../actions/dialogStore.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { useHasRole } from '../auth/store.ts'
import { compareByName } from '../clusters/resources/resourceStatus.ts'
import { useClusterStore } from '../clusters/store.ts'

interface Props {
  readonly cluster: string
  readonly kind: 'addToHa' | 'replicate'
  readonly title: string
  readonly excluded?: readonly number[]
}

/** Asks for a guest, and then opens the action's dialog for it. */
export function PickGuestButton(props: Props) {
  const [isOpen, setOpen] = useState(false)
  if (!useHasRole('operator')) {
    return null
  }
  return (
    <>
      <button type="button" className="btn btn-small" onClick={() => setOpen(true)}>
        {props.title}…
      </button>
      {isOpen && <PickGuestDialog {...props} onClose={() => setOpen(false)} />}
    </>
  )
}

function PickGuestDialog({
  cluster,
  kind,
  title,
  excluded = [],
  onClose,
}: Props & { readonly onClose: () => void }) {
  const [selected, setSelected] = useState('')
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const options = [...(guests?.values() ?? [])]
    .filter(({ vmid, template, missing }) => !template && !missing && !excluded.includes(vmid))
    .sort(compareByName)
    .map((guest) => ({ value: String(guest.vmid), label: formatGuest(guest) }))
  const submit = () => {
    onClose()
    openActionDialog({ kind, cluster, vmid: Number(selected) })
  }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <Form submitLabel="Continue" canSubmit={selected !== ''} onSubmit={submit} onCancel={onClose}>
        <Select
          label="Guest"
          placeholder="Select a guest"
          value={selected}
          options={options}
          onChange={setSelected}
        />
      </Form>
    </TitledDialog>
  )
}
