import { type MouseEvent, useEffect, useMemo, useRef, useState } from 'react'
import { ViewSwitch } from '../../../components/layout/ViewSwitch.tsx'
import { onResize } from '../../../lib/browser/canvas.ts'
import { compareText } from '../../../lib/compareText.ts'
import { formatCount, formatPercent, safeRatio } from '../../../lib/format.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import { guestPath } from '../../../lib/routing/paths.ts'
import { useThemeKey } from '../../appearance/theme.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { DataNotices } from '../DataNotices.tsx'
import { drawHeatMap, findCellAt, type HeatMapCell, type HeatMapGroup, layoutHeatMap } from './heatMap.ts'
import './heat-map.css'

const METRICS = ['CPU', 'Memory'] as const
type Metric = (typeof METRICS)[number]

const TARGET_HEIGHT = 280

function groupByNode({ key, state, live }: ClusterStatus, metric: Metric): HeatMapGroup[] {
  const groups = new Map<string, HeatMapCell[]>()
  const guests = [...(state?.guests.values() ?? [])]
    .filter((guest) => !guest.template)
    .sort((a, b) => a.vmid - b.vmid)
  for (const guest of guests) {
    const cells = groups.get(guest.node) ?? []
    groups.set(guest.node, cells)
    cells.push({
      title: `${guest.name} (${guest.vmid})`,
      href: guestPath(key, guest.vmid),
      status: live === 'live' && !guest.missing ? guest.status : 'unknown',
      usage: metric === 'CPU' ? guest.cpu : safeRatio(guest.memory, guest.maxMemory),
    })
  }
  return [...groups].map(([name, cells]) => ({ name, cells })).sort((a, b) => compareText(a.name, b.name))
}

function describeCell(cell: HeatMapCell | undefined, metric: Metric): string {
  if (!cell) {
    return 'One square per guest. Brighter is busier, gray is stopped, outlined is paused or unknown.'
  }
  return `${cell.title} · ${cell.status === 'running' ? `${metric} ${formatPercent(cell.usage)}` : cell.status}`
}

export default function HeatMapView({ clusters }: { readonly clusters: readonly ClusterStatus[] }) {
  const [metric, setMetric] = useState<Metric>('CPU')
  const groups = useMemo(
    () => clusters.flatMap((cluster) => groupByNode(cluster, metric)),
    [clusters, metric],
  )
  return (
    <div className="stack">
      <DataNotices
        clusters={clusters}
        subject="guests"
        emptyTitle="No guests"
        isEmpty={groups.length === 0}
      />
      {groups.length > 0 && (
        <>
          <ViewSwitch label="Color by" options={METRICS} value={metric} onChange={setMetric} />
          <HeatMapCanvas groups={groups} metric={metric} />
        </>
      )}
    </div>
  )
}

function HeatMapCanvas({
  groups,
  metric,
}: {
  readonly groups: readonly HeatMapGroup[]
  readonly metric: Metric
}) {
  const canvasRef = useRef<HTMLCanvasElement>(null)
  const [width, setWidth] = useState(0)
  const [hoveredHref, setHoveredHref] = useState<string | null>(null)
  const themeKey = useThemeKey()
  const layout = useMemo(() => layoutHeatMap(groups, width, TARGET_HEIGHT), [groups, width])

  useEffect(() => {
    const canvas = canvasRef.current
    return canvas ? onResize(canvas, () => setWidth(canvas.clientWidth)) : undefined
  }, [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colors depend on the theme
  useEffect(() => {
    if (canvasRef.current && width > 0) {
      drawHeatMap(canvasRef.current, layout, hoveredHref)
    }
  }, [layout, hoveredHref, width, themeKey])

  const getHref = ({ nativeEvent }: MouseEvent) =>
    findCellAt(layout, nativeEvent.offsetX, nativeEvent.offsetY)?.href ?? null
  const openGuest = (event: MouseEvent) => {
    const href = getHref(event)
    if (href !== null) {
      navigate(href)
    }
  }
  return (
    <>
      <canvas
        ref={canvasRef}
        className="heat-map"
        role="img"
        aria-label={`${metric} usage of ${formatCount(layout.boxes.length, 'guest')}. The Guests page lists the values.`}
        style={{ height: width === 0 ? TARGET_HEIGHT : layout.height }}
        onMouseMove={(event) => setHoveredHref(getHref(event))}
        onMouseLeave={() => setHoveredHref(null)}
        onClick={openGuest}
      />
      <p className="heat-map-caption overview-detail">
        {describeCell(layout.boxes.find(({ cell }) => cell.href === hoveredHref)?.cell, metric)}
      </p>
    </>
  )
}
