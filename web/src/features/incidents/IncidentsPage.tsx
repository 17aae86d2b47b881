import { Navigate } from '@tanstack/react-router'
import { Page } from '../../components/Page.tsx'
import { Panel } from '../../components/Panel.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { Incident } from '../../contract/rest.gen.ts'
import type { PageProps } from '../../lib/pageProps.ts'
import { scopedPath } from '../../lib/paths.ts'
import { useIsScopedUser } from '../auth/store.ts'
import { AlertControls } from './AlertControls.tsx'
import { AlertList, BackupServerAlerts } from './AlertList.tsx'
import { AutonomyStatus } from './AutonomyStatus.tsx'
import { DailyDigest } from './DailyDigest.tsx'
import { ElapsedTime } from './ElapsedTime.tsx'
import { FindingList } from './FindingList.tsx'
import { IncidentDetail } from './IncidentDetail.tsx'
import { INCIDENT_STATE_LABELS, incidentPath } from './incidentDisplay.ts'
import { ListBySeverity } from './ListBySeverity.tsx'
import { ProblemRow } from './ProblemRow.tsx'
import { ResolvedIncidents } from './ResolvedIncidents.tsx'
import { ReviewFixButton } from './ReviewFixButton.tsx'
import { TruncationNote } from './TruncationNote.tsx'
import { UncheckedList } from './UncheckedList.tsx'
import { useLinkedIncident } from './useLinkedIncident.ts'
import { useOpenIncidents } from './useOpenIncidents.ts'

export default function IncidentsPage({ cluster, params: { id } }: PageProps) {
  return id === undefined ? (
    <IncidentLists cluster={cluster} />
  ) : (
    <IncidentDetail key={id} cluster={cluster} id={id} />
  )
}

function IncidentLists({ cluster }: { readonly cluster: string }) {
  const open = useOpenIncidents(cluster)
  const isScopedUser = useIsScopedUser()
  const linked = useLinkedIncident(cluster, open.data?.items)
  if (linked) {
    return <Navigate to={incidentPath(linked)} replace />
  }
  return (
    <Page title="Incidents" description={<AutonomyStatus cluster={cluster} />}>
      <Panel title="Open incidents" link={{ label: 'Runbooks', to: scopedPath(cluster, 'automation') }}>
        <QueryBoundary subject="open incidents" query={open} lines={2}>
          {(page) => (
            <>
              <TruncationNote cluster={cluster} page={page} counter="incidentCount" />
              {page.items.length === 0 ? (
                <p className="dim">No open incidents</p>
              ) : (
                <ListBySeverity
                  items={page.items}
                  noun="incidents"
                  renderRow={(incident) => (
                    <OpenIncident key={incident.id} scope={cluster} incident={incident} />
                  )}
                />
              )}
            </>
          )}
        </QueryBoundary>
      </Panel>
      {cluster !== '' && !isScopedUser && <BackupServerAlerts />}
      <AlertList cluster={cluster} hiddenIds={new Set(open.data?.items.flatMap(({ alerts }) => alerts))} />
      <FindingList cluster={cluster} />
      <UncheckedList cluster={cluster} />
      <DailyDigest />
      <ResolvedIncidents cluster={cluster} />
    </Page>
  )
}

function OpenIncident({ scope, incident }: { readonly scope: string; readonly incident: Incident }) {
  const { state, openedAt, blocked, proposal } = incident
  return (
    <ProblemRow
      scope={scope}
      cluster={incident.cluster}
      severity={incident.severity}
      summary={incident.summary}
      href={incidentPath(incident)}
      meta={
        <>
          {INCIDENT_STATE_LABELS[state]} · Opened <ElapsedTime since={openedAt} /> ago
        </>
      }
      lead={proposal && `Proposed fix: ${proposal.inWords}`}
      note={blocked && `Automatic fix blocked: ${blocked}`}
    >
      {proposal !== null && <ReviewFixButton incident={incident} />}
      <AlertControls collection="incidents" item={incident} />
    </ProblemRow>
  )
}
