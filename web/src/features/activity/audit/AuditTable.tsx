import { type ReactNode, useMemo, useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import type { AuditAction, AuditActionPage } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { formatToolName } from '../../actions/formatTool.ts'
import { formatVerification } from '../../safety/verification.ts'
import { AuditCall } from './AuditCall.tsx'
import { formatActor, formatChannel, formatVerdict } from './auditLabels.ts'
import { getActionResult } from './auditRows.ts'
import '../tasks/task-list.css'

/** Changes to the kill switch, break-glass, passphrase and policy have no tool. */
const getTitle = ({ tool, verdict }: AuditAction) => formatToolName(tool) || formatVerdict(verdict)

function ResultBadge({ action }: { readonly action: AuditAction }) {
  const { label, tone } = getActionResult(action)
  return <Badge tone={tone}>{label}</Badge>
}

const createColumns = (onOpen: (action: AuditAction) => void): readonly Column<AuditAction>[] => [
  {
    id: 'time',
    header: 'Time',
    value: ({ seq }) => seq,
    cell: ({ at }) => formatTimestamp(at),
    descFirst: true,
    width: 110,
  },
  { id: 'user', header: 'User', value: ({ actor }) => formatActor(actor), width: 150 },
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
  {
    id: 'target',
    header: 'Target',
    value: ({ targets }) => targets.join(', ') || null,
    width: 240,
    wrap: true,
    hideBelow: 'sm',
  },
  {
    id: 'channel',
    header: 'Channel',
    value: ({ channel }) => formatChannel(channel),
    width: 140,
    hideBelow: 'md',
  },
  {
    id: 'result',
    header: 'Result',
    value: (action) => getActionResult(action).label,
    cell: (action) => <ResultBadge action={action} />,
    width: 190,
  },
]

const getRowId = ({ seq }: AuditAction) => String(seq)

/** One row per action. A row opens the action's entries. */
export function AuditTable({
  pages,
  empty,
}: {
  readonly pages: readonly AuditActionPage[]
  readonly empty: ReactNode
}) {
  const [opened, setOpened] = useState<AuditAction | null>(null)
  const columns = useMemo(() => createColumns(setOpened), [])
  const actions = useMemo(() => pages.flatMap(({ items }) => items), [pages])
  return (
    <>
      <DataTable label="Audit log" rows={actions} columns={columns} getRowId={getRowId} empty={empty} />
      {opened && (
        <TitledDialog title={getTitle(opened)} wide onClose={() => setOpened(null)}>
          <div className="stack">
            <p className="inline">
              <ResultBadge action={opened} />
              {opened.decidedBy && (
                <span>
                  {opened.result === 'denied' ? getActionResult(opened).label : 'Approved'} by{' '}
                  {opened.decidedBy}
                </span>
              )}
            </p>
            {opened.detail && <p>{opened.detail}</p>}
            {opened.result === 'succeeded' && opened.verification && (
              <p>{formatVerification(opened.verification)}</p>
            )}
            <AuditCall call={opened.id} />
          </div>
        </TitledDialog>
      )}
    </>
  )
}
