import { Stat, StatRow } from '../../components/layout/Stat.tsx'
import { formatBytes, formatCount, formatPercent } from '../../lib/format.ts'
import { storagePath } from '../../lib/routing/paths.ts'
import { type StorageRow, sumUsage } from './storageRows.ts'
import { describeForecast, getUsageTone, MAX_FORECAST_DAYS } from './storageText.ts'

const getPath = (row: StorageRow | undefined) => row && storagePath(row.cluster, row.storage)

const getName = ({ storage: { name, node } }: StorageRow) => (node === null ? name : `${name} on ${node}`)

function ForecastFigure({ rows }: { readonly rows: readonly StorageRow[] }) {
  const getDays = ({ outlook }: StorageRow) => outlook?.daysUntilFull ?? Infinity
  const [first] = rows.filter((row) => getDays(row) < Infinity).sort((a, b) => getDays(a) - getDays(b))
  if (!first) {
    const isKnown = rows.length > 0 && rows.every(({ outlook }) => outlook?.trend === 'stable')
    return (
      <Stat
        label="Forecast"
        value={isKnown ? 'Stable' : 'Unknown'}
        note={!isKnown && 'needs 3 days of history'}
      />
    )
  }
  const days = Math.round(getDays(first))
  const value = days < 1 ? 'Hours' : formatCount(days, 'day')
  return (
    <Stat
      label="First to be full"
      value={days > MAX_FORECAST_DAYS ? 'Over a year' : value}
      note={getName(first)}
      tone={describeForecast(first.outlook).tone}
      to={getPath(first)}
    />
  )
}

export function StorageFigures({ rows }: { readonly rows: readonly StorageRow[] }) {
  const available = rows.filter(({ status }) => status === 'available')
  const measured = rows.filter(({ usedFraction }) => usedFraction !== null)
  const [fullest] = measured.toSorted((a, b) => (b.usedFraction ?? 0) - (a.usedFraction ?? 0))
  const { used, total } = sumUsage(rows)
  return (
    <StatRow>
      <Stat
        label="Used"
        value={fullest ? formatBytes(used) : 'Unknown'}
        note={fullest && `of ${formatBytes(total)}`}
      />
      <Stat
        label="Fullest"
        value={fullest ? formatPercent(fullest.usedFraction) : 'Unknown'}
        note={fullest && getName(fullest)}
        tone={getUsageTone(fullest?.usedFraction ?? null)}
        to={getPath(fullest)}
      />
      <ForecastFigure rows={available} />
      <Stat
        label="Available"
        value={available.length}
        note={`of ${formatCount(rows.length, 'storage')}`}
        tone={available.length < rows.length ? 'warn' : undefined}
      />
    </StatRow>
  )
}
