import { Stat, StatRow } from '../../components/layout/Stat.tsx'
import type { WeeklyBackups, WeeklyClusterReport } from '../../contract/rest.gen.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { summarizeAvailability } from './reportText.ts'

function BackupFigure({
  cluster,
  backups,
}: {
  readonly cluster: string
  readonly backups: WeeklyBackups | null
}) {
  const { protectedGuests = 0, unknownGuests = 0, unprotected = [] } = backups ?? {}
  const total = protectedGuests + unknownGuests + unprotected.length
  const isKnown = backups !== null && (total === 0 || unknownGuests < total)
  return (
    <Stat
      label="Guests backed up"
      value={isKnown ? protectedGuests : 'Unknown'}
      note={isKnown && `of ${total}${unknownGuests > 0 ? `, ${unknownGuests} unknown` : ''}`}
      tone={unprotected.length > 0 ? 'warn' : undefined}
      to={scopedPath(cluster, 'backups')}
    />
  )
}

export function ReportFigures({ report }: { readonly report: WeeklyClusterReport }) {
  const availability = summarizeAvailability(report.nodes)
  return (
    <StatRow>
      <Stat label="Availability" value={availability.value} note={availability.note} />
      <BackupFigure cluster={report.cluster} backups={report.backups} />
      <Stat label="New problems" value={report.newProblems} />
      <Stat label="Fixed by Jarvis" value={report.fixCount} />
    </StatRow>
  )
}
