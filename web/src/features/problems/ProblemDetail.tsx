import { useQuery } from '@tanstack/react-query'
import { Link, Navigate } from '@tanstack/react-router'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { Problem, ProblemHistory } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/api/errors.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole, useHasWholeClusters } from '../auth/store.ts'
import { RunbookDrafts } from '../custom-runbooks/RunbookDrafts.tsx'
import { getProblem } from './api.ts'
import { DependentsPanel } from './DependentsPanel.tsx'
import { EvidenceList } from './EvidenceList.tsx'
import { FixButtons } from './FixButtons.tsx'
import { FileSystemPanel } from './file-systems/FileSystemPanel.tsx'
import { HistoryPanel } from './HistoryPanel.tsx'
import { InvestigationPanel } from './investigation/InvestigationPanel.tsx'
import { ProblemControls } from './ProblemControls.tsx'
import { ProblemFacts } from './ProblemFacts.tsx'
import { FIX_STATE_LABELS, getOwnCluster, problemPath } from './problemDisplay.ts'
import { PROBLEMS_KEY, useProblems } from './useProblems.ts'

function getState({ resolvedAt, closedReason, level, fix, notChecked }: Problem): {
  label: string
  tone: BadgeTone
} {
  if (resolvedAt !== null) {
    return closedReason ? { label: 'Closed', tone: 'neutral' } : { label: 'Resolved', tone: 'ok' }
  }
  const label = notChecked ? 'Not checked' : FIX_STATE_LABELS[fix.state]
  return { label, tone: level === 'critical' ? 'bad' : 'warn' }
}

/** A problem's cause, fix, investigation and history. `id` can also be the ID of one of its alerts or incidents. */
export function ProblemDetail({ scope, id }: { readonly scope: string; readonly id: string }) {
  const history = useQuery({
    queryKey: [PROBLEMS_KEY, scope, 'history', id],
    queryFn: () => getProblem(id),
    staleTime: 0,
  })
  const open = useProblems(scope).data?.items
  const problem = history.data?.problem
  const breadcrumb = [{ label: 'Problems', to: scopedPath(scope, 'problems') }]
  if (describeError(history.error).status === 404) {
    // A fault is listed before its alert is raised, and then gets the alert's ID.
    const successor = open?.find(
      (other) =>
        other.id !== id &&
        other.cluster === problem?.cluster &&
        other.kind === problem.kind &&
        other.target === problem.target,
    )
    if (successor) {
      return <Navigate to={problemPath(successor, scope)} replace />
    }
    return (
      <Page title="Problem" breadcrumb={breadcrumb}>
        <EmptyState title="Problem not found">
          The problem has ended or expired, or the link is invalid.
        </EmptyState>
      </Page>
    )
  }
  // Links in notifications name no cluster.
  if (problem && scope === '' && getOwnCluster(problem) !== null) {
    return <Navigate to={problemPath(problem)} replace />
  }
  const state = problem && getState(problem)
  return (
    <Page
      title={problem?.title ?? 'Problem'}
      breadcrumb={breadcrumb}
      status={
        state && (
          <span className="problem-state" role="status">
            <Badge tone={state.tone}>{state.label}</Badge>
          </span>
        )
      }
      description={problem && <Period problem={problem} />}
      actions={problem?.resolvedAt === null && <ProblemControls problem={problem} />}
    >
      <QueryBoundary subject="the problem" query={history} lines={9}>
        {(loaded) => <Sections {...loaded} />}
      </QueryBoundary>
    </Page>
  )
}

function Period({ problem }: { readonly problem: Problem }) {
  const { level, since, resolvedAt, closedReason } = problem
  const cluster = getOwnCluster(problem)
  const hasWholeClusters = useHasWholeClusters()
  return (
    <p>
      Severity: {level}
      {since !== null && ` · Started ${formatTimestamp(since)}`}
      {resolvedAt !== null && ` · ${closedReason ? 'Closed' : 'Resolved'} ${formatTimestamp(resolvedAt)}`}
      {closedReason && ` · ${closedReason}`}
      {hasWholeClusters && cluster !== null && since !== null && (
        <>
          {' · '}
          <Link className="link" to={buildPath('c', cluster, 'past', since)}>
            View the cluster at that time
          </Link>
        </>
      )}
    </p>
  )
}

function Sections({ problem, events }: ProblemHistory) {
  const { incidentId, resolvedAt, modelCause } = problem
  const isAdmin = useHasRole('admin')
  const cluster = getOwnCluster(problem)
  const hasIncident = cluster !== null && incidentId !== null
  const { evidence } = problem
  return (
    <>
      <Panel title="Summary">
        <div className="stack">
          <ProblemFacts problem={problem} isComplete />
          <div className="inline problem-buttons">
            {resolvedAt === null && <FixButtons problem={problem} />}
          </div>
        </div>
      </Panel>
      {cluster !== null &&
        resolvedAt === null &&
        problem.fileSystems?.map((mountPoint) => (
          <FileSystemPanel
            key={mountPoint}
            cluster={cluster}
            target={problem.target}
            mountPoint={mountPoint}
          />
        ))}
      {cluster !== null && resolvedAt === null && <DependentsPanel cluster={cluster} id={problem.id} />}
      {hasIncident && resolvedAt !== null && isAdmin && (
        <RunbookDrafts cluster={cluster} incident={incidentId} />
      )}
      <HistoryPanel problem={problem} events={events} />
      {hasIncident && (
        <InvestigationPanel key={incidentId} incident={{ id: incidentId, cluster, modelCause, resolvedAt }} />
      )}
      {evidence.length > 0 && (
        <Panel title="Evidence">
          <EvidenceList items={evidence} />
        </Panel>
      )}
    </>
  )
}
