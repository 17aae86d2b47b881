import { Link, Navigate } from '@tanstack/react-router'
import { Badge, type BadgeTone } from '../../components/Badge.tsx'
import { EmptyState } from '../../components/EmptyState.tsx'
import { EventRow } from '../../components/EventRow.tsx'
import { Page } from '../../components/Page.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { Incident, IncidentDetails } from '../../contract/rest.gen.ts'
import { describeError } from '../../lib/errors.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { scopedPath, targetHref } from '../../lib/paths.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { RunbookDrafts } from '../custom-runbooks/RunbookDrafts.tsx'
import { startsNewDay } from '../events/startsNewDay.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { AlertControls } from './AlertControls.tsx'
import { getIncident } from './api.ts'
import { EvidenceList } from './EvidenceList.tsx'
import { INCIDENT_STATE_LABELS, incidentPath } from './incidentDisplay.ts'
import { InvestigationPanel } from './investigation/InvestigationPanel.tsx'
import { ProposedFixButton } from './ProposedFixButton.tsx'
import { ReviewFixButton } from './ReviewFixButton.tsx'

function getStateTone({ resolvedAt, severity }: Incident): BadgeTone {
  if (resolvedAt !== null) {
    return 'ok'
  }
  return severity === 'critical' ? 'bad' : 'warn'
}

/** An incident's state, fixes, evidence and timeline. */
export function IncidentDetail({ cluster, id }: { readonly cluster: string; readonly id: string }) {
  const details = useLiveQuery({
    queryKey: ['incidents', cluster, 'details', id],
    queryFn: () => getIncident(id),
    cluster,
    refreshOn: ['incident.', 'approval.'],
  })
  const isAdmin = useHasRole('admin')
  const breadcrumb = [{ label: 'Incidents', to: scopedPath(cluster, 'incidents') }]
  if (describeError(details.error).status === 404) {
    return (
      <Page title="Incident" breadcrumb={breadcrumb}>
        <EmptyState title="Incident not found">The link is invalid, or the incident has expired.</EmptyState>
      </Page>
    )
  }
  const incident = details.data?.incident
  // Links in notifications name only the incident.
  if (incident && cluster === '') {
    return <Navigate to={incidentPath(incident)} replace />
  }
  return (
    <Page
      title={incident?.summary ?? 'Incident'}
      breadcrumb={breadcrumb}
      status={
        incident && (
          <span className="incident-state" role="status">
            <Badge tone={getStateTone(incident)}>{INCIDENT_STATE_LABELS[incident.state]}</Badge>
          </span>
        )
      }
      description={incident && <IncidentFacts incident={incident} />}
      actions={incident?.resolvedAt === null && <AlertControls collection="incidents" item={incident} />}
    >
      <QueryBoundary subject="the incident" query={details} lines={9}>
        {(loaded) => (
          <>
            {loaded.incident.resolvedAt === null && <Fixes incident={loaded.incident} />}
            {loaded.incident.resolvedAt !== null && isAdmin && (
              <RunbookDrafts cluster={cluster} incident={id} />
            )}
            <InvestigationPanel incident={loaded.incident} />
            <IncidentEvidence incident={loaded.incident} />
            <Timeline {...loaded} />
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function IncidentFacts({ incident }: { readonly incident: Incident }) {
  const { cluster, target, name, severity, openedAt, resolvedAt } = incident
  return (
    <p>
      <Link className="link" to={targetHref(cluster, target)}>
        {name}
      </Link>
      {` · Severity: ${severity} · Opened ${formatTimestamp(openedAt)} · `}
      {resolvedAt !== null && `Resolved ${formatTimestamp(resolvedAt)} · `}
      <Link className="link" to={buildPath('c', cluster, 'past', openedAt)}>
        View the cluster at that time
      </Link>
    </p>
  )
}

function Fixes({ incident }: { readonly incident: Incident }) {
  const { cluster, proposal, blocked, offers } = incident
  const showOffers = useHasRole('operator') && offers.length > 0
  if (proposal === null && blocked === null && !showOffers) {
    return null
  }
  return (
    <Panel title="Fixes">
      <div className="stack">
        {blocked !== null && <p role="status">Automatic fix blocked: {blocked}</p>}
        {proposal !== null && (
          <div className="inline incident-fix">
            <p className="grow">
              <b>Proposed fix:</b> {proposal.inWords}
            </p>
            <ReviewFixButton incident={incident} />
          </div>
        )}
        {showOffers && (
          <div className="inline">
            <span className="dim">Manual fixes:</span>
            {offers.map((offer) => (
              <ProposedFixButton key={`${offer.tool} ${offer.arguments}`} cluster={cluster} offer={offer} />
            ))}
          </div>
        )}
      </div>
    </Panel>
  )
}

function IncidentEvidence({ incident: { evidence } }: { readonly incident: Incident }) {
  if (evidence.length === 0) {
    return null
  }
  return (
    <Panel title="Evidence">
      <EvidenceList items={evidence} />
    </Panel>
  )
}

function Timeline({ incident, events }: IncidentDetails) {
  const isAdmin = useHasRole('admin')
  const audited = incident.attempts.flatMap(({ auditId, at }) => (auditId === null ? [] : [{ auditId, at }]))
  return (
    <Panel title="Timeline">
      <ol>
        {events.map((event, index) => (
          <EventRow
            key={event.id}
            timestamp={event.at}
            severity={event.severity}
            summary={event.summary}
            subject={event.actor ?? event.source}
            showDate={startsNewDay(events, index)}
          />
        ))}
      </ol>
      {isAdmin && audited.length > 0 && (
        <p className="inline problem-meta">
          Audit log:
          {audited.map(({ auditId, at }) => (
            <Link key={auditId} className="link" to={buildPath('audit', auditId)}>
              Fix attempt ({formatTimestamp(at)})
            </Link>
          ))}
        </p>
      )}
    </Panel>
  )
}
