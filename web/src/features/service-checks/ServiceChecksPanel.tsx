import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { DataTable } from '../../components/table/DataTable.tsx'
import type { ServiceCheckItem } from '../../contract/rest.gen.ts'
import { useHasRole } from '../auth/store.ts'
import {
  deleteServiceCheck,
  runServiceCheck,
  SERVICE_CHECKS_KEY,
  serviceChecksQuery,
  updateServiceCheck,
} from './api.ts'
import { CheckDialog } from './CheckDialog.tsx'
import { CheckHistoryDialog } from './CheckHistoryDialog.tsx'
import { buildCheckColumns } from './checkColumns.tsx'
import { SuggestedChecks } from './SuggestedChecks.tsx'

const REFRESH_MS = 10_000

type OpenDialog =
  | { readonly type: 'edit'; readonly check: ServiceCheckItem | null }
  | { readonly type: 'history' | 'delete'; readonly check: ServiceCheckItem }

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Null for all guests. */
  readonly vmid: number | null
}

export function ServiceChecksPanel({ cluster, vmid }: Props) {
  const queryClient = useQueryClient()
  const isAdmin = useHasRole('admin')
  const isOperator = useHasRole('operator')
  const [dialog, setDialog] = useState<OpenDialog | null>(null)
  const close = () => setDialog(null)
  const checks = useQuery({
    ...serviceChecksQuery(cluster, vmid),
    refetchInterval: REFRESH_MS,
  })
  const {
    mutate: perform,
    error,
    isPending,
  } = useMutation({
    mutationFn: (action: () => Promise<unknown>) => action(),
    onSettled: () => queryClient.invalidateQueries({ queryKey: [SERVICE_CHECKS_KEY] }),
  })

  const columns = useMemo(
    () =>
      buildCheckColumns(cluster, vmid, (check) => {
        const { id, enabled, settings, version } = check
        return [
          isOperator && enabled && { label: 'Run now', onSelect: () => perform(() => runServiceCheck(id)) },
          { label: 'View history', onSelect: () => setDialog({ type: 'history', check }) },
          settings && { label: 'Edit check', onSelect: () => setDialog({ type: 'edit', check }) },
          settings && {
            label: enabled ? 'Pause check' : 'Resume check',
            onSelect: () =>
              perform(() => updateServiceCheck(id, { ...settings, enabled: !enabled }, version)),
          },
          settings && {
            label: 'Delete check',
            danger: true,
            onSelect: () => setDialog({ type: 'delete', check }),
          },
        ]
      }),
    [cluster, vmid, isOperator, perform],
  )

  const addButton = isAdmin && (
    <button type="button" className="btn btn-small" onClick={() => setDialog({ type: 'edit', check: null })}>
      Add check
    </button>
  )
  return (
    <>
      <Panel
        title="Service checks"
        actions={
          <>
            <span className="dim" role="status">
              {isPending && 'Working…'}
            </span>
            {Boolean(checks.data?.items.length) && addButton}
          </>
        }
      >
        <ErrorMessage error={error} />
        <QueryBoundary query={checks} subject="service checks">
          {({ items }) => (
            <DataTable
              label="Service checks"
              rows={items}
              columns={columns}
              getRowId={(row) => row.id}
              stackOnPhone
              empty={
                <EmptyState title="No service checks" action={addButton}>
                  A check tests the service inside a guest, and raises an alert when it fails.
                </EmptyState>
              }
            />
          )}
        </QueryBoundary>
        {dialog?.type === 'edit' && (
          <CheckDialog cluster={cluster} vmid={vmid} check={dialog.check} onClose={close} />
        )}
        {dialog?.type === 'history' && <CheckHistoryDialog check={dialog.check} onClose={close} />}
        {dialog?.type === 'delete' && (
          <ConfirmDialog
            title={`Delete ${dialog.check.name}?`}
            confirmLabel="Delete check"
            onConfirm={() => {
              close()
              perform(() => deleteServiceCheck(dialog.check.id))
            }}
            onClose={close}
          >
            <p>Its history is deleted too.</p>
          </ConfirmDialog>
        )}
      </Panel>
      {isAdmin && <SuggestedChecks cluster={cluster} vmid={vmid} />}
    </>
  )
}
