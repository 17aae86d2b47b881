import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { UpsConnection } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { saveUps, testUps, UPS_QUERY_KEY, upsConnectionsQuery } from './api.ts'
import { describeTest } from './upsDisplay.ts'

const DEFAULT_PORT = 3493

interface Props {
  /** Undefined adds a UPS. */
  readonly saved: UpsConnection | undefined
  readonly onClose: () => void
}

export function UpsDialog({ saved, onClose }: Props) {
  const client = useQueryClient()
  const clusters = useScopedClusters('')
  const toValues = (stored: UpsConnection | undefined) => ({
    name: stored?.name ?? '',
    host: stored?.host ?? '',
    port: String(stored?.port ?? DEFAULT_PORT),
    upsName: stored?.upsName ?? '',
    cluster: (stored ? stored.cluster : clusters.length === 1 && clusters[0]?.key) || '',
    nodes: [...(stored?.nodes ?? [])],
  })
  // A cluster or node that was removed after the UPS was saved is left out.
  const resolve = (values: ReturnType<typeof toValues>) => {
    const cluster = clusters.find(({ key }) => key === values.cluster)
    const nodeNames = [...(cluster?.nodes.keys() ?? [])].sort()
    const nodes = values.nodes.filter((node) => nodeNames.includes(node))
    const address = { host: values.host, port: Number(values.port), upsName: values.upsName }
    return { cluster, nodeNames, nodes, address }
  }
  const form = useSettingsForm({
    stored: saved,
    toValues,
    save: async (values, loaded) => {
      const { cluster, nodes, address } = resolve(values)
      await saveUps(
        loaded?.key,
        { ...address, name: values.name, cluster: cluster?.key ?? null, nodes },
        loaded?.version,
      )
    },
    reload: async () => (await refetchQuery(upsConnectionsQuery)).items.find(({ key }) => key === saved?.key),
    onSaved: async () => {
      await client.invalidateQueries({ queryKey: UPS_QUERY_KEY })
      onClose()
    },
    labels: { host: 'NUT server', upsName: 'Name in NUT', name: 'Display name' },
  })
  const { values: draft, update: change } = form
  const { cluster, nodeNames, nodes, address } = resolve(draft)
  const test = useMutation({ mutationFn: () => testUps(address) })
  const changeAddress = (values: Partial<typeof draft>) => {
    test.reset()
    change(values)
  }
  const runTest = () => {
    form.clearError()
    test.mutate()
  }
  const hasAddress = draft.host.trim() !== '' && /^\d{1,5}$/.test(draft.port)
  return (
    <TitledDialog title={saved ? 'Edit UPS' : 'Add UPS'} onClose={onClose}>
      <Form
        submitLabel={saved ? 'Save UPS' : 'Add UPS'}
        busyLabel="Saving…"
        busy={form.isSaving}
        canSubmit={hasAddress}
        error={form.error ?? test.error}
        onSubmit={() => form.submit()}
        onCancel={onClose}
        extraActions={
          <button type="button" className="btn" disabled={!hasAddress || test.isPending} onClick={runTest}>
            {test.isPending ? 'Testing…' : 'Test connection'}
          </button>
        }
      >
        <Field
          label="NUT server"
          hint="Prefer an IP address, because DNS can be down during a power cut."
          autoFocus
          maxLength={255}
          value={draft.host}
          onChange={(event) => changeAddress({ host: event.target.value })}
        />
        <Field
          label="Port"
          inputMode="numeric"
          value={draft.port}
          onChange={(event) => changeAddress({ port: event.target.value })}
        />
        <Field
          label="Name in NUT"
          hint="The name in ups.conf. Leave it empty if the server has one UPS."
          maxLength={64}
          value={draft.upsName}
          onChange={(event) => changeAddress({ upsName: event.target.value })}
        />
        <Field
          label="Display name"
          hint="Defaults to the name in NUT."
          maxLength={64}
          value={draft.name}
          onChange={(event) => change({ name: event.target.value })}
        />
        <Select
          label="Powers"
          hint="The diagnosis and the sensors of these nodes use this UPS."
          value={cluster?.key ?? ''}
          options={[['', 'No cluster'], ...clusters.map(({ key, header }) => [key, header.name] as const)]}
          onChange={(key) => change({ cluster: key, nodes: [] })}
        />
        {nodeNames.length > 1 && (
          <details open={saved !== undefined && saved.nodes.length > 0}>
            <summary>{nodes.length === 0 ? 'All nodes' : `Only ${nodes.join(', ')}`}</summary>
            {nodeNames.map((node) => (
              <Checkbox
                key={node}
                label={node}
                checked={nodes.includes(node)}
                onChange={(checked) =>
                  change({ nodes: checked ? [...nodes, node] : nodes.filter((other) => other !== node) })
                }
              />
            ))}
          </details>
        )}
        <p role="status">{test.data && describeTest(test.data)}</p>
      </Form>
    </TitledDialog>
  )
}
