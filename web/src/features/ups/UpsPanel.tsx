import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { BatteryCharging } from 'lucide-react'
import type { ReactNode } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { UpsStatus } from '../../contract/rest.gen.ts'
import { formatTimestamp, formatWatts } from '../../lib/format.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { setDemoPowerCut, UPS_QUERY_KEY, useUpsList } from './api.ts'
import { BatteryGauge } from './BatteryGauge.tsx'
import { UpsHistoryCharts } from './UpsHistoryCharts.tsx'
import { formatWholePercent, listWarnings, UPS_SETTINGS_PATH, UPS_STATES } from './upsDisplay.ts'
import './ups.css'

/** The UPSes of a cluster and those without one, or all of them if `cluster` is empty. */
export const filterByCluster = (upses: readonly UpsStatus[], cluster: string) =>
  upses.filter((ups) => cluster === '' || ups.cluster === null || ups.cluster === cluster)

interface Props {
  readonly cluster: string

  /** The charge at which the power plan shuts down, for a UPS that it acts on. */
  readonly getShutdownPercent?: (ups: UpsStatus) => number | undefined
}

export function UpsPanel({ cluster, getShutdownPercent }: Props) {
  const query = useUpsList()
  const isScoped = useIsScopedUser()
  if (isScoped) {
    return null
  }
  return (
    <QueryBoundary subject="the UPS status" query={query}>
      {({ items }) => {
        const shown = filterByCluster(items, cluster)
        return shown.length === 0 ? (
          <NoUps />
        ) : (
          shown.map((ups) => (
            <UpsCard
              key={ups.key}
              ups={ups}
              isCurrent={!query.isError}
              shutdownPercent={getShutdownPercent?.(ups)}
            />
          ))
        )
      }}
    </QueryBoundary>
  )
}

export function UpsHistoryPanels({ cluster }: { readonly cluster: string }) {
  return filterByCluster(useUpsList().data?.items ?? [], cluster).map((ups) => (
    <Panel key={ups.key} title={`History of ${ups.name}`} className="ups-history">
      <div className="stack">
        <UpsHistoryCharts ups={ups} />
      </div>
    </Panel>
  ))
}

function NoUps() {
  const isAdmin = useHasRole('admin')
  return (
    <Panel title="UPS">
      <EmptyState
        title="No UPS connected"
        icon={<BatteryCharging size={28} />}
        action={
          isAdmin && (
            <Link className="btn btn-strong" to={UPS_SETTINGS_PATH} href={UPS_SETTINGS_PATH}>
              Connect a UPS
            </Link>
          )
        }
      >
        With a UPS, Jarvis can shut down in order during a power cut.
      </EmptyState>
    </Panel>
  )
}

interface UpsCardProps {
  readonly ups: UpsStatus

  /** False while Jarvis itself is unreachable, as it can be during a power cut. */
  readonly isCurrent: boolean
  readonly shutdownPercent?: number | undefined
  readonly children?: ReactNode
}

export function UpsCard({ ups, isCurrent, shutdownPercent, children }: UpsCardProps) {
  const { label, tone } = UPS_STATES[ups.state]
  const badges = (
    <div className="inline" role="status">
      {isCurrent ? <Badge tone={tone}>{label}</Badge> : <Badge>Last known: {label}</Badge>}
      {listWarnings(ups).map((warning) => (
        <Badge key={warning} tone="warn">
          {warning}
        </Badge>
      ))}
    </div>
  )
  return (
    <Panel title={ups.name} actions={badges}>
      <div className="stack">
        {ups.state === 'noContact' ? (
          <LostContact ups={ups} />
        ) : (
          <>
            <BatteryGauge ups={ups} isCurrent={isCurrent} shutdownPercent={shutdownPercent} />
            <Readings ups={ups} />
          </>
        )}
        {ups.simulated && <DemoControls ups={ups} />}
        {children}
      </div>
    </Panel>
  )
}

function LostContact({ ups }: { readonly ups: UpsStatus }) {
  return (
    <Notice banner tone="warn" title="The state of this UPS is unknown">
      <p>{ups.error}</p>
      {ups.lastContactAt !== null && ups.lastKnownState !== null && (
        <p>
          Last contact: {formatTimestamp(ups.lastContactAt)} (
          {UPS_STATES[ups.lastKnownState].label.toLowerCase()})
        </p>
      )}
    </Notice>
  )
}

function Readings({ ups }: { readonly ups: UpsStatus }) {
  const watts = `${ups.wattsEstimated ? 'about ' : ''}${formatWatts(ups.watts)}`
  const readings = [
    ['On battery since', ups.onBatterySince && formatTimestamp(ups.onBatterySince)],
    ['Alarm', ups.alarmText],
    ['Load', ups.loadPercent === null ? 'Unknown' : formatWholePercent(ups.loadPercent)],
    ['Power', ups.watts !== null && watts],
    ['Input', ups.inputVolts !== null && `${Math.round(ups.inputVolts)} V`],
    ['Model', ups.model],
  ] as const
  return (
    <dl className="ups-readings">
      {readings.map(
        ([label, value]) =>
          value && (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  )
}

function DemoControls({ ups }: { readonly ups: UpsStatus }) {
  const client = useQueryClient()
  const isOperator = useHasRole('operator')
  const change = useMutation({
    mutationFn: setDemoPowerCut,
    onSuccess: () => client.invalidateQueries({ queryKey: UPS_QUERY_KEY }),
  })
  const isCut = ups.onBatterySince !== null
  if (!isOperator) {
    return null
  }
  return (
    <>
      <div className="inline">
        <button
          type="button"
          className="btn"
          disabled={change.isPending}
          onClick={() => change.mutate(!isCut)}
        >
          {isCut ? 'Restore power' : 'Simulate power cut'}
        </button>
        <span className="entry-hint">The simulated nodes lose power when the battery is empty.</span>
      </div>
      <ErrorMessage error={change.error} />
    </>
  )
}
