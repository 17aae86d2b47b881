import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { prefersReducedMotion } from '../../../lib/animate.ts'
import { onResize } from '../../../lib/canvas.ts'
import { formatCount, formatPercent, UNKNOWN } from '../../../lib/format.ts'
import { useLayoutStore } from '../../appearance/layoutStore.ts'
import { useThemeKey } from '../../appearance/theme.ts'
import { countGuests } from '../../clusters/countGuests.ts'
import { clusterUsage } from '../../clusters/trendStore.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { readGlobePalette } from './geometry.ts'
import { createGlobeRenderer, type GlobeRenderer } from './globeRenderer.ts'
import { buildSectors, type NodeSector } from './model.ts'
import { drawRing } from './ring.ts'
import './globe.css'

/** Only clusters with current data count as online, running or in use. */
function getTotals(clusters: readonly ClusterStatus[], sectors: readonly NodeSector[]) {
  const states = clusters.flatMap(({ state }) => state ?? [])
  const liveStates = clusters.flatMap(({ state, live }) => (state && live === 'live' ? [state] : []))
  const { total, templates } = countGuests(states.flatMap(({ guests }) => [...guests.values()]))
  const { running } = countGuests(liveStates.flatMap(({ guests }) => [...guests.values()]))
  const online = sectors.filter(({ state }) => state === 'online').length
  const formatShare = (part: number, total: number) =>
    liveStates.length === 0 || total === 0 ? UNKNOWN : `${part}/${total}`
  return {
    nodes: formatShare(online, sectors.length),
    guests: formatShare(running, total),
    templates,
    ...clusterUsage(...liveStates),
    description:
      liveStates.length === 0
        ? 'No current data'
        : `${online} of ${formatCount(sectors.length, 'node')} online, ${running} of ${formatCount(total, 'guest')} running`,
  }
}

interface Props {
  readonly clusters: readonly ClusterStatus[]
  readonly children?: ReactNode
}

/** The globe with the totals of its clusters. It fills its container. */
export function GlobeView({ clusters, children }: Props) {
  const sectors = useMemo(() => buildSectors(clusters), [clusters])
  const { nodes, guests, templates, cpu, memory, description } = getTotals(clusters, sectors)
  return (
    <div className="globe">
      <GlobeCanvas sectors={sectors} label={description} />
      {children}
      <dl className="globe-totals">
        <Total label="Nodes online" value={nodes} />
        <Total label="Guests running" value={guests}>
          {templates > 0 && <small>plus {formatCount(templates, 'template')}</small>}
        </Total>
        <Total label="CPU" value={formatPercent(cpu)} />
        <Total label="Memory" value={formatPercent(memory)} />
      </dl>
    </div>
  )
}

export const GlobeLegend = () => (
  <p className="globe-legend" aria-hidden="true">
    <span>
      <i /> Guest
    </span>
    <span>
      <i data-problem /> Problem
    </span>
    <span>Rings: CPU (inner), memory (outer)</span>
  </p>
)

const Total = ({ label, value, children }: { label: string; value: string; children?: ReactNode }) => (
  <div>
    <dt>{label}</dt>
    <dd>
      <span className="figure">{value}</span>
      {children}
    </dd>
  </div>
)

function GlobeCanvas({
  sectors,
  label,
}: {
  readonly sectors: readonly NodeSector[]
  readonly label: string
}) {
  const ringRef = useRef<HTMLCanvasElement>(null)
  const rendererRef = useRef<GlobeRenderer>(null)
  const mode = useLayoutStore((layout) => layout.mode)
  const themeKey = useThemeKey()
  useEffect(() => {
    const renderer = ringRef.current && createGlobeRenderer(ringRef.current)
    rendererRef.current = renderer
    return () => renderer?.stop()
  }, [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colors depend on the theme
  useEffect(() => {
    const ring = ringRef.current
    if (!ring) {
      return
    }
    const palette = readGlobePalette()
    const paused = mode === 'minimal' || prefersReducedMotion()
    // The observer also fires after the first layout.
    return onResize(ring, () => {
      drawRing(ring, sectors, palette)
      rendererRef.current?.show(sectors, palette, paused)
    })
  }, [sectors, mode, themeKey])
  return (
    <div className="globe-canvas">
      <canvas ref={ringRef} role="img" aria-label={label} />
    </div>
  )
}
