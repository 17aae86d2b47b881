import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import { capitalize, formatBytes } from '../../lib/format.ts'
import { findPlacement, type GuestSize, type NodeFit } from './api.ts'

const GUEST_TYPES = [
  { value: 'vm', label: 'VM' },
  { value: 'container', label: 'Container' },
]

function FitBadge({ row: { fits, warnings } }: { readonly row: NodeFit }) {
  if (fits) {
    return <Badge tone={warnings.length > 0 ? 'warn' : 'ok'}>Fits</Badge>
  }
  return fits === false ? <Badge tone="bad">Does not fit</Badge> : <Badge>Unknown</Badge>
}

const columns: readonly Column<NodeFit>[] = [
  { id: 'node', header: 'Node', rowHeader: true, value: (row) => row.node },
  { id: 'result', header: 'Result', cell: (row) => <FitBadge row={row} /> },
  {
    id: 'memory',
    header: 'Available to guests',
    align: 'right',
    value: (row) => row.availableMemoryBytes,
    cell: (row) => formatBytes(row.availableMemoryBytes),
  },
  { id: 'storage', header: 'Storage', value: (row) => row.storage },
  {
    id: 'details',
    header: 'Details',
    wrap: true,
    cell: (row) => capitalize([...row.problems, ...row.warnings].join('; ')),
  },
]

export function PlacementPanel({ cluster }: { readonly cluster: string }) {
  const [form, setForm] = useState({ type: 'vm', memory: '4', cores: '2', disk: '32' })
  const check = useMutation({ mutationFn: (size: GuestSize) => findPlacement(cluster, size) })
  const update = (change: Partial<typeof form>) => {
    setForm({ ...form, ...change })
    check.reset()
  }
  const submit = () =>
    check.mutate({
      memory_mib: Math.ceil(Number(form.memory) * 1024),
      container: form.type === 'container',
      ...(form.cores === '' ? {} : { cores: Number(form.cores) }),
      ...(form.disk === '' ? {} : { disk_gib: Number(form.disk) }),
    })
  return (
    <Panel title="Guest placement">
      <div className="stack">
        <Form
          wide
          submitLabel="Find a node"
          busyLabel="Checking…"
          busy={check.isPending}
          canSubmit={Number(form.memory) > 0}
          error={check.error}
          onSubmit={submit}
        >
          <div className="field-row">
            <Select
              label="Type"
              value={form.type}
              options={GUEST_TYPES}
              onChange={(type) => update({ type })}
            />
            <Field
              label="Memory (GiB)"
              type="number"
              min={0}
              step="any"
              value={form.memory}
              onChange={(event) => update({ memory: event.target.value })}
            />
            <Field
              label="Cores"
              type="number"
              min={1}
              value={form.cores}
              onChange={(event) => update({ cores: event.target.value })}
            />
            <Field
              label="Disk (GiB)"
              type="number"
              min={1}
              value={form.disk}
              onChange={(event) => update({ disk: event.target.value })}
            />
          </div>
        </Form>
        {check.data && (
          <DataTable
            stackOnPhone
            label="Placement"
            rows={check.data.items}
            columns={columns}
            getRowId={(row) => row.node}
          />
        )}
      </div>
    </Panel>
  )
}
