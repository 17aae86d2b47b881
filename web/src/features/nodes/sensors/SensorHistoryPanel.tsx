import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../../components/layout/ViewSwitch.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SensorReading } from '../../../contract/rest.gen.ts'
import { GAUGE_RANGES, GaugeCharts, type GaugeRange, RANGE_HOURS } from '../../history/GaugeCharts.tsx'
import { getSensorHistory } from './api.ts'
import { SENSOR_FORMATS } from './sensorDisplay.ts'

const REFETCH_INTERVAL_MS = 60_000

interface Props {
  readonly cluster: string
  readonly node: string
  readonly sensors: readonly [SensorReading, ...SensorReading[]]
}

export function SensorHistoryPanel({ cluster, node, sensors }: Props) {
  const [range, setRange] = useState<GaugeRange>('hour')
  const [selected, setSelected] = useState('')
  const { id, name, kind } = sensors.find((sensor) => sensor.id === selected) ?? sensors[0]
  const history = useQuery({
    queryKey: ['sensor-history', cluster, node, id, range],
    queryFn: () => getSensorHistory(cluster, node, id, RANGE_HOURS[range]),
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  const values = history.data?.values
  const charts = useMemo(
    () => [{ label: name, values: values ?? [], format: SENSOR_FORMATS[kind] }],
    [name, values, kind],
  )
  return (
    <Panel
      title="History"
      actions={<ViewSwitch label="Time range" options={GAUGE_RANGES} value={range} onChange={setRange} />}
    >
      <div className="stack">
        <Select
          label="Sensor"
          value={id}
          options={sensors.map((sensor) => [sensor.id, sensor.name] as const)}
          onChange={setSelected}
        />
        <QueryBoundary subject="the history" query={history}>
          {({ times }) => (
            <GaugeCharts syncKey={`${cluster} ${node} sensors`} times={times} charts={charts} />
          )}
        </QueryBoundary>
      </div>
    </Panel>
  )
}
