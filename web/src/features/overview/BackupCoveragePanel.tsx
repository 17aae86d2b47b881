import { Link } from '@tanstack/react-router'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { BackupCoverage, BackupProtection, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { BackUpButton } from '../backups/BackUpButton.tsx'
import { BACKUP_STATES } from '../backups/backupStates.ts'
import { useBackupCoverage } from '../backups/useBackupCoverage.ts'
import { taskLogPath } from '../clusters/healthStore.ts'
import { summarizeBackups } from './backupSummary.ts'
import { DataNotices } from './DataNotices.tsx'
import type { PanelProps } from './panelProps.ts'

const MAX_GUESTS = 2

const STATES: Readonly<Record<BackupProtection, { readonly label: string; readonly tone: string }>> = {
  ok: { label: 'Backed up', tone: 'ok' },
  overdue: { label: 'Overdue', tone: 'warn' },
  damaged: { label: 'Damaged', tone: 'bad' },
  none: { label: 'No backup', tone: 'bad' },
  ignored: { label: 'Ignored', tone: 'neutral' },
  unknown: { label: 'Unknown', tone: 'unknown' },
}

export function BackupCoveragePanel({ scope, clusters }: PanelProps) {
  const query = useBackupCoverage(scope)
  return (
    <Panel
      title="Backup coverage"
      className="overview-backups"
      link={{ label: 'All backups', to: scopedPath(scope, 'backups') }}
    >
      <QueryBoundary query={query} subject="backups">
        {(coverage) => <Coverage scope={scope} clusters={clusters} coverage={coverage} />}
      </QueryBoundary>
    </Panel>
  )
}

function Coverage({ scope, clusters, coverage }: PanelProps & { readonly coverage: BackupCoverage }) {
  const { total, counts, problems } = summarizeBackups(coverage, clusters)
  const segments = Object.entries(STATES)
    .map(([state, display]) => ({ ...display, count: counts[state as BackupProtection] }))
    .filter(({ count }) => count > 0)
  const noBackupUrl = `${scopedPath(scope, 'guests')}?backup=none`
  const [unavailable] = coverage.unavailable
  return (
    <>
      <DataNotices
        clusters={clusters}
        subject="guests"
        emptyTitle="No guests"
        isEmpty={total === 0 && !unavailable}
      />
      {unavailable && (
        <p className="overview-notice text-warn" title={unavailable.reason}>
          Cannot read backups from{' '}
          {coverage.unavailable.length > 1
            ? formatCount(coverage.unavailable.length, 'source')
            : (unavailable.storage ??
              clusters.find(({ key }) => key === unavailable.cluster)?.name ??
              unavailable.cluster)}
          .
        </p>
      )}
      {total > 0 && (
        <div className="coverage">
          {counts.ok === 0 && counts.unknown > 0 ? (
            <p>
              Backup status unknown for {counts.unknown.toLocaleString('en')} of {formatCount(total, 'guest')}
            </p>
          ) : (
            <p>
              <span className="figure">{counts.ok.toLocaleString('en')}</span> of{' '}
              {formatCount(total, 'guest')} with a current backup
            </p>
          )}
          <div className="coverage-bar" aria-hidden="true">
            {segments.map(({ label, tone, count }) => (
              <i key={label} data-tone={tone} style={{ flexGrow: count }} />
            ))}
          </div>
          <p className="overview-detail">
            {segments.map(({ label, count }) => `${label}: ${count.toLocaleString('en')}`).join(' · ')}
          </p>
          {counts.none > 0 && (
            <Link className="link text-bad" to={noBackupUrl} href={noBackupUrl}>
              {formatCount(counts.none, 'guest')} without a backup
            </Link>
          )}
        </div>
      )}
      <ul className="overview-list">
        {problems.slice(0, MAX_GUESTS).map((guest) => (
          <GuestRow key={`${guest.cluster} ${guest.vmid}`} guest={guest} />
        ))}
      </ul>
    </>
  )
}

function GuestRow({
  guest: { cluster, vmid, name, state, lastTask },
}: {
  readonly guest: GuestBackupCoverage
}) {
  const logUrl = state === 'failed' && lastTask !== null ? taskLogPath(cluster, lastTask) : null
  return (
    <li className="coverage-guest">
      <div className="overview-name">
        <Link className="link truncate" to={buildPath('c', cluster, 'guest', vmid, 'backups')}>
          {formatGuest({ name, vmid })}
        </Link>
        {logUrl === null ? (
          <span className="overview-detail">{BACKUP_STATES[state].label}</span>
        ) : (
          <Link className="link overview-detail" to={logUrl} href={logUrl}>
            Last attempt failed: view log
          </Link>
        )}
      </div>
      <BackUpButton cluster={cluster} vmid={vmid}>
        <span aria-hidden="true">Back up now…</span>
        <span className="sr-only">Back up now: {formatGuest({ name, vmid })}</span>
      </BackUpButton>
    </li>
  )
}
