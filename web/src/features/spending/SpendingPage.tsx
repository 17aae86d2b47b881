import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useMemo } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { ChatSession, SpendLine, SpendView } from '../../contract/rest.gen.ts'
import { formatUsd, safeRatio } from '../../lib/format.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { useConversations } from '../chat/useConversations.ts'
import { getSpending } from '../models/api.ts'
import { DailySpendingChart } from './DailySpendingChart.tsx'
import { getSpendingLevel, NEAR_CAP_FRACTION } from './store.ts'
import { type SpendingTotal, sumBy, sumByDay } from './totals.ts'
import './spending.css'

const HISTORY_DAYS = 30

const categoryLabels = new Map([
  ['', 'Model tests'],
  ['voice', 'Speech recognition and synthesis'],
  ['monitor', 'Health checks and problem analysis'],
  ['standing-requests', 'Standing requests'],
  ['others', 'Other users and deleted conversations'],
])

const countColumn = (id: 'calls' | 'input' | 'output', header: string): Column<SpendingTotal> => ({
  id,
  header,
  value: (row) => row[id],
  cell: (row) => row[id].toLocaleString('en'),
  align: 'right',
  width: 130,
  descFirst: true,
})

const createColumns = (
  header: string,
  cell: (row: SpendingTotal) => ReactNode,
): readonly Column<SpendingTotal>[] => [
  { id: 'name', header, cell, rowHeader: true, wrap: true },
  { ...countColumn('calls', 'Calls'), width: 70 },
  { ...countColumn('input', 'Input tokens'), hideBelow: 'sm' },
  { ...countColumn('output', 'Output tokens'), hideBelow: 'sm' },
  {
    id: 'cost',
    header: 'Cost',
    value: (row) => row.micros,
    cell: (row) => (row.micros === 0 ? 'Free' : formatUsd(row.micros)),
    align: 'right',
    width: 90,
    descFirst: true,
  },
]

const modelColumns = createColumns('Model', ({ key }) => {
  const [provider, model] = key.split('\n')
  return (
    <>
      {provider} <span className="dim">{model}</span>
    </>
  )
})

const getRowId = (row: SpendingTotal) => `total:${row.key}`

export default function SpendingPage() {
  const query = useQuery({ queryKey: ['spending'], queryFn: getSpending })
  const isAdmin = useHasRole('admin')
  const actions = isAdmin && (
    <Link className="btn" to="/settings/models">
      Edit models and caps
    </Link>
  )
  return (
    <Page title="AI spending" actions={actions}>
      <QueryBoundary subject="spending" query={query} lines={8}>
        {(spend) => <SpendingReport spend={spend} />}
      </QueryBoundary>
    </Page>
  )
}

function SpendingReport({ spend }: { readonly spend: SpendView }) {
  const conversations = useConversations('')
  const isAdmin = useHasRole('admin')
  const byModel = useMemo(
    () => sumBy(spend.lines, ({ provider, model }) => `${provider}\n${model}`),
    [spend.lines],
  )
  if (spend.lines.length === 0) {
    const link = isAdmin && !spend.priced && (
      <Link className="btn" to="/settings/models">
        Add a model
      </Link>
    )
    return (
      <EmptyState title="No spending" action={link}>
        {spend.priced
          ? `No model was used in the last ${HISTORY_DAYS} days.`
          : 'No paid model is configured. The built-in assistant is free.'}
      </EmptyState>
    )
  }
  const capReached = getSpendingLevel(spend) === 'over'
  return (
    <>
      <div className="spending-summary">
        <CapPanel title="Today" spent={spend.today} cap={spend.dailyCap} />
        <CapPanel title="This month" spent={spend.thisMonth} cap={spend.monthlyCap} />
        <Panel title="Remaining">
          <p className={capReached ? 'figure text-bad' : 'figure'}>{formatUsd(spend.left)}</p>
          <p className="dim">
            {capReached
              ? 'Cap reached. Only free models answer until it resets.'
              : 'Caps reset at midnight UTC.'}
          </p>
        </Panel>
      </div>
      <Panel title={`Last ${HISTORY_DAYS} days`}>
        <DailySpendingChart days={sumByDay(spend.lines, HISTORY_DAYS, Date.now())} />
      </Panel>
      <Panel title="By model" flush>
        <DataTable label="Spending by model" rows={byModel} columns={modelColumns} getRowId={getRowId} />
      </Panel>
      <Panel title="By conversation" flush>
        <QueryBoundary subject="conversations" query={conversations}>
          {(items) => <ConversationTable lines={spend.lines} conversations={items} />}
        </QueryBoundary>
      </Panel>
    </>
  )
}

const CapPanel = ({
  title,
  spent,
  cap,
}: {
  readonly title: string
  readonly spent: number
  readonly cap: number
}) => (
  <Panel title={title}>
    <p className="figure">{formatUsd(spent)}</p>
    <UsageBar
      label={`Cap: ${formatUsd(cap)}`}
      fraction={Math.min(1, safeRatio(spent, cap) ?? 1)}
      warningThreshold={NEAR_CAP_FRACTION}
      criticalThreshold={1}
      showLabel
    />
  </Panel>
)

interface ConversationTableProps {
  readonly lines: readonly SpendLine[]
  readonly conversations: readonly ChatSession[]
}

function ConversationTable({ lines, conversations }: ConversationTableProps) {
  const { rows, columns } = useMemo(() => {
    const titles = new Map(conversations.map(({ id, title }) => [id, title]))
    const getCategory = ({ session }: SpendLine) => {
      if (categoryLabels.has(session) || titles.has(session)) {
        return session
      }
      return /^(?:round|incident) /.test(session) ? 'monitor' : 'others'
    }
    const renderName = ({ key }: SpendingTotal) =>
      categoryLabels.get(key) ?? (
        <Link className="link" to={buildPath('chat', key)}>
          {titles.get(key)}
        </Link>
      )
    return { rows: sumBy(lines, getCategory), columns: createColumns('Conversation', renderName) }
  }, [lines, conversations])
  return <DataTable label="Spending by conversation" rows={rows} columns={columns} getRowId={getRowId} />
}
