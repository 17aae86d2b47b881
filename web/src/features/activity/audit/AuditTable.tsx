import { useMemo, useState } from 'react'
import { Badge } from '../../../components/Badge.tsx'
import { type Column, DataTable } from '../../../components/DataTable.tsx'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import type { AuditPage } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { AuditEntries } from './AuditEntries.tsx'
import { formatActor, formatChannel, formatToolName } from './auditLabels.ts'
import { type AuditAction, groupAuditEntries } from './auditRows.ts'
import '../tasks/task-list.css'

/** Changes to the kill switch, break-glass, passphrase and policy have no tool. */
const getTitle = ({ first, result }: AuditAction) => formatToolName(first.tool) || result.label

const createColumns = (onOpen: (action: AuditAction) => void): readonly Column<AuditAction>[] => [
  {
    id: 'time',
    header: 'Time',
    value: ({ first }) => first.seq,
    cell: ({ first }) => formatTimestamp(first.at),
    descFirst: true,
    width: 110,
    hideBelow: 'sm',
  },
  { id: 'user', header: 'User', value: ({ first }) => formatActor(first.actor), width: 150 },
  {
    id: 'action',
    header: 'Action',
    rowHeader: true,
    value: getTitle,
    cell: (action) => (
      <button type="button" className="link task-link" title="Show details" onClick={() => onOpen(action)}>
        {getTitle(action)}
      </button>
    ),
  },
  { id: 'target', header: 'Target', value: ({ target }) => target, width: 240, hideBelow: 'sm' },
  {
    id: 'channel',
    header: 'Channel',
    value: ({ first }) => formatChannel(first.channel),
    width: 140,
    hideBelow: 'md',
  },
  {
    id: 'result',
    header: 'Result',
    value: ({ result }) => result.label,
    cell: ({ result }) => <Badge tone={result.tone}>{result.label}</Badge>,
    width: 190,
  },
]

const getRowId = ({ first }: AuditAction) => String(first.seq)

/** One row per action. A row opens the action's entries. */
export function AuditTable({
  pages,
  empty,
}: {
  readonly pages: readonly AuditPage[]
  readonly empty: string
}) {
  const [opened, setOpened] = useState<AuditAction | null>(null)
  const columns = useMemo(() => createColumns(setOpened), [])
  const actions = useMemo(() => groupAuditEntries(pages.flatMap(({ items }) => items)), [pages])
  return (
    <>
      <DataTable label="Audit log" rows={actions} columns={columns} getRowId={getRowId} empty={empty} />
      {opened && (
        <TitledDialog title={getTitle(opened)} wide onClose={() => setOpened(null)}>
          <AuditEntries entries={opened.entries} />
        </TitledDialog>
      )}
    </>
  )
}
