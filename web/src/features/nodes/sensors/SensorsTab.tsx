import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { NodeSensors, SensorReading, SharedPower } from '../../../contract/rest.gen.ts'
import { formatWatts } from '../../../lib/format.ts'
import { UPS_PATH } from '../../../lib/routing/paths.ts'
import type { NodeTabProps } from '../tabs/tabProps.ts'
import { getSensors } from './api.ts'
import { SensorHistoryPanel } from './SensorHistoryPanel.tsx'
import { describeLimits, SENSOR_FORMATS, SENSOR_STATES } from './sensorDisplay.ts'

const REFETCH_INTERVAL_MS = 15_000

export function SensorsTab({ cluster, node }: NodeTabProps) {
  const query = useQuery({
    queryKey: ['sensors', cluster, node.name],
    queryFn: () => getSensors(cluster, node.name),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  return (
    <QueryBoundary subject="the sensors" query={query}>
      {(data) => {
        const [first, ...others] = data.sensors.filter(({ state }) => state !== 'unused')
        return (
          <>
            {data.hints.map((hint) => (
              <Notice key={hint} banner title={hint} />
            ))}
            <Readings data={data} />
            {first && <SensorHistoryPanel cluster={cluster} node={node.name} sensors={[first, ...others]} />}
          </>
        )
      }}
    </QueryBoundary>
  )
}

function Readings({ data: { sensors, ups } }: { readonly data: NodeSensors }) {
  const temperatures = sensors.filter(({ kind }) => kind !== 'fan' && kind !== 'power')
  const fans = sensors.filter(({ kind }) => kind === 'fan')
  const power = sensors.filter(({ kind }) => kind === 'power')
  return (
    <div className="panel-grid">
      {temperatures.length > 0 && (
        <Panel title="Temperatures">
          <dl className="facts">{temperatures.map(renderSensor)}</dl>
        </Panel>
      )}
      {fans.length > 0 && (
        <Panel title="Fans">
          <dl className="facts">{fans.map(renderSensor)}</dl>
        </Panel>
      )}
      {power.length + ups.length > 0 && (
        <Panel title="Power" link={ups.length > 0 ? { label: 'UPS status', to: UPS_PATH } : undefined}>
          <dl className="facts">
            {power.map(renderSensor)}
            {ups.map(renderUps)}
          </dl>
        </Panel>
      )}
    </div>
  )
}

function renderSensor(sensor: SensorReading) {
  const state = SENSOR_STATES[sensor.state]
  const limits = describeLimits(sensor)
  const hasValue = sensor.value !== null && sensor.state !== 'unused'
  return (
    <div key={sensor.id}>
      <dt>{sensor.name}</dt>
      <dd>
        {hasValue && SENSOR_FORMATS[sensor.kind](sensor.value)}{' '}
        {state && <Badge tone={state.tone}>{state.label}</Badge>}
        {limits && <p className="entry-hint">{limits}</p>}
      </dd>
    </div>
  )
}

const renderUps = ({ name, watts, estimated }: SharedPower) => (
  <div key={name}>
    <dt>{name}</dt>
    <dd>
      {watts === null ? <Badge>Unknown</Badge> : `${estimated ? 'about ' : ''}${formatWatts(watts)}`}
      <p className="entry-hint">All devices on this UPS</p>
    </dd>
  </div>
)
