import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Field } from '../../components/Field.tsx'
import { Form } from '../../components/Form.tsx'
import { TitledDialog } from '../../components/TitledDialog.tsx'
import type { Finding } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { targetHref } from '../../lib/paths.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { decideFinding } from './api.ts'
import { ProblemRow } from './ProblemRow.tsx'
import { ProposedFixButton } from './ProposedFixButton.tsx'

const FIX_LABELS: Readonly<Record<string, string>> = {
  backup_guest: 'Back up now',
  delete_snapshot: 'Delete snapshot',
}

function useFindingDecision(id: string, state: 'accepted' | 'dismissed') {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (reason: string | null) => decideFinding(id, state, reason),
    onSuccess: () => client.invalidateQueries({ queryKey: ['findings'] }),
  })
}

export function FindingRow({ scope, finding }: { readonly scope: string; readonly finding: Finding }) {
  const { id, cluster, summary, target, proposal, state } = finding
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
  const acknowledge = useFindingDecision(id, 'accepted')
  const [isIgnoring, setIgnoring] = useState(false)
  return (
    <ProblemRow
      scope={scope}
      cluster={cluster}
      severity="notice"
      summary={summary}
      href={targetHref(cluster, target)}
      meta={
        state === 'accepted' ? `Acknowledged by ${finding.by}` : `Found ${formatTimestamp(finding.foundAt)}`
      }
      lead={finding.impact}
      evidence={finding.why}
      advice={finding.fix && <p>How to fix it: {finding.fix}</p>}
    >
      {canManage && (
        <>
          {proposal && (
            <ProposedFixButton cluster={cluster} offer={proposal} label={FIX_LABELS[proposal.tool]} />
          )}
          {state === 'new' && (
            <button
              type="button"
              className="btn"
              disabled={acknowledge.isPending}
              onClick={() => acknowledge.mutate(null)}
            >
              Acknowledge
            </button>
          )}
          <button type="button" className="btn" onClick={() => setIgnoring(true)}>
            Ignore…
          </button>
          <ErrorMessage error={acknowledge.error} />
          {isIgnoring && <IgnoreDialog finding={finding} onClose={() => setIgnoring(false)} />}
        </>
      )}
    </ProblemRow>
  )
}

export function IgnoredFindingRow({ scope, finding }: { readonly scope: string; readonly finding: Finding }) {
  const { id, cluster, summary, target, by, reason } = finding
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
  const restore = useFindingDecision(id, 'accepted')
  return (
    <ProblemRow
      scope={scope}
      cluster={cluster}
      severity="notice"
      summary={summary}
      href={targetHref(cluster, target)}
      meta={`Ignored by ${by}: ${reason}`}
    >
      {canManage && (
        <>
          <button
            type="button"
            className="btn"
            disabled={restore.isPending}
            onClick={() => restore.mutate(null)}
          >
            Stop ignoring
          </button>
          <ErrorMessage error={restore.error} />
        </>
      )}
    </ProblemRow>
  )
}

function IgnoreDialog({ finding, onClose }: { readonly finding: Finding; readonly onClose: () => void }) {
  const [reason, setReason] = useState('')
  const ignore = useFindingDecision(finding.id, 'dismissed')
  return (
    <TitledDialog title="Ignore this finding?" onClose={onClose}>
      <Form
        submitLabel="Ignore finding"
        busy={ignore.isPending}
        canSubmit={reason.trim() !== ''}
        error={ignore.error}
        onSubmit={() => ignore.mutate(reason, { onSuccess: onClose })}
        onCancel={onClose}
      >
        <p>{finding.summary}</p>
        <Field
          label="Reason"
          value={reason}
          maxLength={300}
          hint="Later health checks will not report this finding."
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
