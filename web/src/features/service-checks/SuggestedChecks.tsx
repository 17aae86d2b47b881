import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { CircleCheck } from 'lucide-react'
import { useMemo } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { SuggestedCheck } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { showNotice } from '../../lib/noticeStore.ts'
import { createServiceCheck, getSuggestedChecks, SERVICE_CHECKS_KEY } from './api.ts'

const PENDING_REFRESH_MS = 2_000
const NOTICE_DURATION_MS = 6_000

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Null for all guests. */
  readonly vmid: number | null
}

const formatGuest = ({ guestName, vmid }: SuggestedCheck) => `${guestName} (${vmid})`

const formatTarget = ({ settings: { target, port } }: SuggestedCheck) =>
  port == null ? target : `${target}, TCP port ${port}`

async function addChecks(checks: readonly SuggestedCheck[]) {
  for (const { cluster, vmid, settings } of checks) {
    await createServiceCheck({ cluster, vmid, settings })
  }
}

function showAddedNotice(checks: readonly SuggestedCheck[]) {
  const only = checks.length === 1 ? checks[0] : undefined
  showNotice({
    id: 'suggested-checks',
    title: only
      ? `Added a service check for ${only.settings.name} in ${formatGuest(only)}`
      : `Added ${formatCount(checks.length, 'service check')}`,
    icon: <CircleCheck size={16} className="text-ok" />,
    durationMs: NOTICE_DURATION_MS,
  })
}

/** Checks for discovered apps. Renders nothing while there are none. */
export function SuggestedChecks({ cluster, vmid }: Props) {
  const queryClient = useQueryClient()
  const { data } = useQuery({
    queryKey: [SERVICE_CHECKS_KEY, cluster, vmid, 'suggestions'],
    queryFn: () => getSuggestedChecks(cluster, vmid),
    refetchInterval: ({ state }) => (state.data?.pending ? PENDING_REFRESH_MS : false),
  })
  const {
    mutate: add,
    error,
    isPending,
  } = useMutation({
    mutationFn: addChecks,
    onSuccess: (_, checks) => showAddedNotice(checks),
    onSettled: () => queryClient.invalidateQueries({ queryKey: [SERVICE_CHECKS_KEY] }),
  })
  const columns = useMemo(
    (): readonly Column<SuggestedCheck>[] => [
      {
        id: 'name',
        header: 'App',
        cell: (row) => (vmid === null ? `${row.settings.name} in ${formatGuest(row)}` : row.settings.name),
        wrap: true,
      },
      { id: 'target', header: 'Target', cell: formatTarget, wrap: true, hideBelow: 'sm' },
      {
        id: 'add',
        header: 'Action',
        cell: (row) => (
          <button
            type="button"
            className="btn btn-small"
            aria-label={`Add check for ${row.settings.name} in ${formatGuest(row)}`}
            disabled={isPending}
            onClick={() => add([row])}
          >
            Add check
          </button>
        ),
        width: 120,
      },
    ],
    [vmid, isPending, add],
  )

  if (!data?.items.length) {
    return null
  }
  return (
    <Panel
      title="Suggested checks"
      actions={
        <button type="button" className="btn btn-small" disabled={isPending} onClick={() => add(data.items)}>
          Add all
        </button>
      }
    >
      <p className="dim">A service check raises an alert when its app stops responding.</p>
      <ErrorMessage error={error} />
      <DataTable label="Suggested checks" rows={data.items} columns={columns} getRowId={(row) => row.appId} />
    </Panel>
  )
}
