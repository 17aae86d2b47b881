import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PowerCut, UpsHistory, UpsStatus } from '../../contract/rest.gen.ts'
import { formatDuration, formatTimestamp, formatWatts, secondsSince } from '../../lib/format.ts'
import { GAUGE_RANGES, GaugeCharts, type GaugeRange, RANGE_HOURS } from '../history/GaugeCharts.tsx'
import { getUpsHistory, UPS_QUERY_KEY } from './api.ts'
import { formatWholePercent } from './upsDisplay.ts'

const REFETCH_INTERVAL_MS = 20_000
const MAX_POWER_CUTS = 5

export function UpsHistoryCharts({ ups }: { readonly ups: UpsStatus }) {
  const [range, setRange] = useState<GaugeRange>('hour')
  const history = useQuery({
    queryKey: [...UPS_QUERY_KEY, 'history', ups.key, range],
    queryFn: () => getUpsHistory(ups.key, RANGE_HOURS[range]),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  return (
    <>
      <div className="inline">
        <ViewSwitch label="Time range" options={GAUGE_RANGES} value={range} onChange={setRange} />
      </div>
      <QueryBoundary subject="the history" query={history}>
        {(data) => <Charts upsKey={ups.key} history={data} />}
      </QueryBoundary>
    </>
  )
}

function describePowerCut({ startedAt, endedAt }: PowerCut): string {
  const end = endedAt === null ? 'not ended' : formatDuration(secondsSince(startedAt, Date.parse(endedAt)))
  return `${formatTimestamp(startedAt)} (${end})`
}

function Charts({ upsKey, history }: { readonly upsKey: string; readonly history: UpsHistory }) {
  const charts = useMemo(
    () => [
      { label: 'Charge', values: history.chargePercent, format: formatWholePercent, yMax: 100 },
      { label: 'Runtime', values: history.runtimeSeconds, format: formatDuration, unit: 'seconds' as const },
      { label: 'Load', values: history.loadPercent, format: formatWholePercent },
      { label: 'Power', values: history.watts, format: formatWatts },
    ],
    [history],
  )
  const { powerCuts } = history
  const more = powerCuts.length - MAX_POWER_CUTS
  return (
    <>
      <GaugeCharts syncKey={`ups ${upsKey}`} times={history.times} charts={charts} />
      <p>
        {powerCuts.length === 0
          ? 'No power cuts recorded in this time range'
          : `Power cuts: ${powerCuts.slice(0, MAX_POWER_CUTS).map(describePowerCut).join(', ')}`}
        {more > 0 && ` and ${more} more`}
      </p>
    </>
  )
}
