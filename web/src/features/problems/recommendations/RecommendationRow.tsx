import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { Recommendation } from '../../../contract/rest.gen.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { targetHref } from '../../../lib/routing/paths.ts'
import { FixCommands } from '../../actions/fixes/FixCommands.tsx'
import { OfferButton } from '../../actions/fixes/OfferButton.tsx'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { decideRecommendation } from '../api.ts'
import { EvidenceList } from '../EvidenceList.tsx'
import { useClusterLabel } from '../useClusterLabel.ts'

const FIX_LABELS: Readonly<Record<string, string>> = {
  backup_guest: 'Back up now',
  delete_snapshot: 'Delete snapshot',
}

function useRecommendationDecision(id: string, state: 'accepted' | 'dismissed') {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (reason: string | null) => decideRecommendation(id, state, reason),
    onSuccess: () => client.invalidateQueries({ queryKey: ['recommendations'] }),
  })
}

interface Props {
  /** The page's cluster. Empty for all clusters. */
  readonly scope: string
  readonly recommendation: Recommendation
}

function Row({
  scope,
  recommendation,
  status,
  fixes,
  children,
}: Props & { readonly status: string; readonly fixes?: ReactNode; readonly children: ReactNode }) {
  const { cluster, target, summary, evidence } = recommendation
  const clusterLabel = useClusterLabel(scope, cluster)
  return (
    <li className="problem">
      <div className="problem-text">
        <p>
          <Link className="link" to={targetHref(cluster, target)}>
            {summary}
          </Link>{' '}
          {clusterLabel && <span className="problem-meta">{clusterLabel} · </span>}
          <span className="problem-meta">{status}</span>
        </p>
        {evidence.length > 0 && (
          <details>
            <summary>Details</summary>
            <EvidenceList items={evidence} />
          </details>
        )}
        {fixes}
        {recommendation.state !== 'dismissed' && (
          <FixCommands
            commands={recommendation.commands}
            collapsed={Boolean(recommendation.proposal ?? recommendation.proposals?.[0])}
          />
        )}
      </div>
      <div className="inline">{children}</div>
    </li>
  )
}

export function RecommendationRow({ scope, recommendation }: Props) {
  const { id, cluster, proposal, proposals = [], state } = recommendation
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
  const acknowledge = useRecommendationDecision(id, 'accepted')
  const [isIgnoring, setIgnoring] = useState(false)
  return (
    <Row
      scope={scope}
      recommendation={recommendation}
      status={
        state === 'accepted'
          ? `Acknowledged by ${recommendation.by}`
          : `Found ${formatTimestamp(recommendation.foundAt)}`
      }
      fixes={
        canManage &&
        proposals.length > 0 && (
          <div className="inline">
            {proposals.map((offer) => (
              <OfferButton key={offer.arguments} cluster={cluster} offer={offer} />
            ))}
          </div>
        )
      }
    >
      {canManage && (
        <>
          {proposal && <OfferButton cluster={cluster} offer={proposal} label={FIX_LABELS[proposal.tool]} />}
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
          {isIgnoring && <IgnoreDialog recommendation={recommendation} onClose={() => setIgnoring(false)} />}
        </>
      )}
    </Row>
  )
}

export function IgnoredRecommendationRow({ scope, recommendation }: Props) {
  const { id, by, reason } = recommendation
  const isScoped = useIsScopedUser()
  const canManage = useHasRole('operator') && !isScoped
  const restore = useRecommendationDecision(id, 'accepted')
  return (
    <Row scope={scope} recommendation={recommendation} status={`Ignored by ${by}: ${reason}`}>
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
    </Row>
  )
}

interface IgnoreProps {
  readonly recommendation: Recommendation
  readonly noun?: 'recommendation' | 'problem'
  readonly onClose: () => void
}

export function IgnoreDialog({ recommendation, noun = 'recommendation', onClose }: IgnoreProps) {
  const [reason, setReason] = useState('')
  const ignore = useRecommendationDecision(recommendation.id, 'dismissed')
  return (
    <TitledDialog title={`Ignore this ${noun}?`} onClose={onClose}>
      <Form
        submitLabel={`Ignore ${noun}`}
        busy={ignore.isPending}
        canSubmit={reason.trim() !== ''}
        error={ignore.error}
        onSubmit={() => ignore.mutate(reason, { onSuccess: onClose })}
        onCancel={onClose}
      >
        <p>{recommendation.summary}</p>
        <Field
          label="Reason"
          value={reason}
          maxLength={300}
          hint={`Later health checks will not repeat this ${noun}.`}
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
