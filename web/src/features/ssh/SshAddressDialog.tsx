import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { SshClusterView, SshHostView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { getSshClusters, saveSshAddresses } from './api.ts'

interface Props {
  readonly setup: SshClusterView
  readonly hosts: readonly SshHostView[]
  readonly onChange: () => Promise<void>
  readonly onClose: () => void
}

export function SshAddressDialog({ setup, hosts, onChange, onClose }: Props) {
  // Only a node with a configured key has its own setup command.
  const editable = hosts.filter(({ setUpLine }) => !setUpLine)
  const form = useSettingsForm({
    stored: setup,
    toValues: (stored) => ({ port: String(stored.port), addresses: stored.addresses }),
    save: async (values, { cluster, version }) => {
      const entries = Object.entries(values.addresses)
        .map(([node, address]) => [node, address.trim()] as const)
        .filter(([node, address]) => address && editable.some((host) => host.node === node))
      await saveSshAddresses(
        cluster,
        { port: Number(values.port), addresses: Object.fromEntries(entries) },
        version,
      )
    },
    reload: async () => {
      void onChange()
      return (await getSshClusters()).find(({ cluster }) => cluster === setup.cluster)
    },
    onSaved: async () => {
      await onChange()
      onClose()
    },
  })
  const { port } = form.values
  const addresses = new Map(Object.entries(form.values.addresses))
  return (
    <TitledDialog title={`SSH addresses of ${setup.name}`} onClose={onClose}>
      <Form
        submitLabel="Save addresses"
        busy={form.isSaving}
        error={form.error}
        onSubmit={() => form.submit()}
        onCancel={onClose}
      >
        <p>Leave an address empty to use the one that Proxmox reports.</p>
        {editable.map(({ node, address }) => (
          <Field
            key={node}
            label={`Address of ${node}`}
            maxLength={253}
            placeholder={Object.hasOwn(setup.addresses, node) ? '' : (address ?? '')}
            value={addresses.get(node) ?? ''}
            onChange={(event) =>
              form.update({ addresses: { ...form.values.addresses, [node]: event.target.value } })
            }
          />
        ))}
        <Field
          label="Port"
          type="number"
          required
          min={1}
          max={65_535}
          value={port}
          onChange={(event) => form.update({ port: event.target.value })}
        />
      </Form>
    </TitledDialog>
  )
}
