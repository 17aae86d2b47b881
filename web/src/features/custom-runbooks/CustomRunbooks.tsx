import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { CustomRunbookView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { customRunbooksQuery, deleteRunbook } from './api.ts'
import { RunbookEditorDialog } from './RunbookEditorDialog.tsx'
import { RunbookWarnings } from './RunbookWarnings.tsx'
import { formatSteps, NEW_RUNBOOK } from './runbookText.ts'
import { useRefreshRunbooks } from './useRefreshRunbooks.ts'
import './custom-runbooks.css'

/** The user-written runbooks, which all clusters share. */
export function CustomRunbooks() {
  const isAdmin = useHasRole('admin')
  const [isCreating, setCreating] = useState(false)
  // The editor is not part of a row, which disappears if the runbook is deleted elsewhere.
  const [edited, setEdited] = useState<CustomRunbookView | null>(null)
  const runbooks = useLiveQuery({
    ...customRunbooksQuery,
    cluster: '',
    refreshOn: ['monitor.runbook'],
  })
  const createButton = (
    <button type="button" className="btn btn-small" onClick={() => setCreating(true)}>
      Create runbook…
    </button>
  )
  return (
    <Panel title="Custom runbooks" actions={isAdmin && Boolean(runbooks.data?.length) && createButton}>
      <QueryBoundary subject="custom runbooks" query={runbooks} lines={2}>
        {(items) =>
          items.length === 0 ? (
            <EmptyState title="No custom runbooks" action={isAdmin && createButton}>
              A runbook lists the steps that fix one kind of problem.
            </EmptyState>
          ) : (
            <ul>
              {items.map((runbook) => (
                <CustomRunbookRow
                  key={runbook.name}
                  runbook={runbook}
                  canEdit={isAdmin}
                  onEdit={() => setEdited(runbook)}
                />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      {isCreating && (
        <RunbookEditorDialog name={null} initialYaml={NEW_RUNBOOK} onClose={() => setCreating(false)} />
      )}
      {edited && (
        <RunbookEditorDialog
          name={edited.name}
          initialYaml={edited.yaml}
          version={edited.version}
          onClose={() => setEdited(null)}
        />
      )}
    </Panel>
  )
}

function CustomRunbookRow({
  runbook,
  canEdit,
  onEdit,
}: {
  readonly runbook: CustomRunbookView
  readonly canEdit: boolean
  readonly onEdit: () => void
}) {
  const { name, yaml, steps, errors, updatedBy, updatedAt } = runbook
  const [isDeleting, setDeleting] = useState(false)
  const remove = useMutation({ mutationFn: () => deleteRunbook(name), onSuccess: useRefreshRunbooks() })
  return (
    <li className="problem">
      <div className="problem-text">
        <p className="inline">
          <b className="problem-title">{name}</b>
          {errors.length > 0 && <Badge tone="bad">Invalid, does not run</Badge>}
        </p>
        <p>{errors[0] ? `Line ${errors[0].line}: ${errors[0].message}` : formatSteps(steps)}</p>
        <RunbookWarnings warnings={runbook.warnings} />
        <p className="problem-meta">
          Saved by {updatedBy} · {formatTimestamp(updatedAt)}
        </p>
        {!canEdit && (
          <details>
            <summary>YAML</summary>
            <pre className="mono yaml-source">{yaml}</pre>
          </details>
        )}
      </div>
      {canEdit && (
        <div className="inline">
          <button type="button" className="btn" aria-label={`Edit ${name}`} onClick={onEdit}>
            Edit…
          </button>
          <button
            type="button"
            className="btn"
            aria-label={`Delete ${name}`}
            onClick={() => setDeleting(true)}
          >
            Delete…
          </button>
        </div>
      )}
      {isDeleting && (
        <ConfirmDialog
          title={`Delete ${name}?`}
          confirmLabel="Delete runbook"
          busyLabel="Deleting…"
          busy={remove.isPending}
          error={remove.error}
          onConfirm={() => remove.mutate()}
          onClose={() => setDeleting(false)}
        >
          <p>The runbook is deleted for all clusters. A run in progress stops after its current step.</p>
        </ConfirmDialog>
      )}
    </li>
  )
}
