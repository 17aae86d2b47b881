import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { SshClusterView, SshHostView, SshSetupRequest } from '../../contract/rest.gen.ts'

interface Props {
  readonly setup: SshClusterView
  readonly hosts: readonly SshHostView[]
  readonly busy: boolean
  readonly error: unknown
  readonly onSave: (request: SshSetupRequest) => void
  readonly onClose: () => void
}

export function SshAddressDialog({ setup, hosts, busy, error, onSave, onClose }: Props) {
  const [port, setPort] = useState(String(setup.port))
  const [addresses, setAddresses] = useState(() => new Map(Object.entries(setup.addresses)))
  // Only a node with a configured key has its own setup command.
  const editable = hosts.filter(({ setUpLine }) => !setUpLine)
  const save = () => {
    const entries = editable.map(({ node }) => [node, addresses.get(node)?.trim() ?? ''])
    onSave({ port: Number(port), addresses: Object.fromEntries(entries.filter(([, address]) => address)) })
  }
  return (
    <TitledDialog title={`SSH addresses of ${setup.name}`} onClose={onClose}>
      <Form submitLabel="Save addresses" busy={busy} error={error} onSubmit={save} onCancel={onClose}>
        <p>Leave an address empty to use the one that Proxmox reports.</p>
        {editable.map(({ node, address }) => (
          <Field
            key={node}
            label={`Address of ${node}`}
            maxLength={253}
            placeholder={Object.hasOwn(setup.addresses, node) ? '' : (address ?? '')}
            value={addresses.get(node) ?? ''}
            onChange={(event) => setAddresses(new Map(addresses).set(node, event.target.value))}
          />
        ))}
        <Field
          label="Port"
          type="number"
          required
          min={1}
          max={65_535}
          value={port}
          onChange={(event) => setPort(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
