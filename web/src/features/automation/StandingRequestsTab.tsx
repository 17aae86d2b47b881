import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Panel } from '../../components/layout/Panel.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { StandingRequestList, StandingRequestView } from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import { formatTimestamp } from '../../lib/format.ts'

const QUERY_KEY = ['standingRequests', '']
const REFRESH_MS = 10_000

const formatRequest = ({ kind, description }: StandingRequestView) =>
  kind === 'reminder' ? `Reminder: ${description}` : description

const COLUMNS: readonly Column<StandingRequestView>[] = [
  {
    id: 'request',
    header: 'Request',
    value: formatRequest,
    cell: (row) => (
      <div>
        {row.conversationId ? (
          <Link to={`/chat/${row.conversationId}`}>{formatRequest(row)}</Link>
        ) : (
          formatRequest(row)
        )}
        {row.status && <div className="dim">{row.status}</div>}
      </div>
    ),
    rowHeader: true,
    wrap: true,
  },
  {
    id: 'next',
    header: 'Due',
    value: (row) => row.nextRunAt,
    cell: ({ kind, nextRunAt }) => {
      if (nextRunAt) {
        return formatTimestamp(nextRunAt)
      }
      return kind === 'condition' ? 'When it happens' : 'Now'
    },
    width: 170,
  },
  {
    id: 'ends',
    header: 'Ends',
    value: (row) => row.expiresAt,
    cell: (row) => formatTimestamp(row.expiresAt),
    width: 170,
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    cell: (row) => <CancelButton request={row} />,
    width: 160,
    wrap: true,
  },
]

function CancelButton({ request }: { readonly request: StandingRequestView }) {
  const client = useQueryClient()
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => api.delete('/api/standing-requests/{id}', { path: { id: request.id } }),
    onSettled: () => client.invalidateQueries({ queryKey: QUERY_KEY }),
  })
  const label = request.kind === 'reminder' ? 'Cancel reminder' : 'Cancel request'
  return (
    <>
      <button
        type="button"
        className="btn btn-small"
        aria-label={`${label}: ${request.description}`}
        disabled={isPending}
        onClick={() => mutate()}
      >
        {label}
      </button>
      <ErrorMessage error={error} />
    </>
  )
}

/** The user's own standing requests and reminders, of all clusters. */
export default function StandingRequestsTab() {
  const requests = useQuery({
    queryKey: QUERY_KEY,
    queryFn: (): Promise<StandingRequestList> => api.get('/api/standing-requests'),
    refetchInterval: REFRESH_MS,
    staleTime: 0,
  })
  return (
    <Panel title="Your requests and reminders" flush>
      <QueryBoundary subject="standing requests" query={requests}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState
              title="No standing requests"
              action={
                <Link to="/chat" className="btn">
                  Open chat
                </Link>
              }
            >
              Set one in the chat, such as “tell me when the backup is done”.
            </EmptyState>
          ) : (
            <DataTable
              label="Standing requests"
              rows={items}
              columns={COLUMNS}
              getRowId={({ id }) => String(id)}
              stackOnPhone
            />
          )
        }
      </QueryBoundary>
    </Panel>
  )
}
