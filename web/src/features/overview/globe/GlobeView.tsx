import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { prefersReducedMotion } from '../../../lib/browser/animate.ts'
import { onResize } from '../../../lib/browser/canvas.ts'
import { useLayoutStore } from '../../appearance/layoutStore.ts'
import { useThemeKey } from '../../appearance/theme.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { ClusterTotals, getTotals } from '../ClusterTotals.tsx'
import { readGlobePalette } from './geometry.ts'
import { createGlobeRenderer, type GlobeRenderer } from './globeRenderer.ts'
import { buildSectors, type NodeSector } from './model.ts'
import { drawRing } from './ring.ts'
import './globe.css'

interface Props {
  readonly clusters: readonly ClusterStatus[]
  readonly children?: ReactNode
}

/** The globe with the totals of its clusters. It fills its container. */
export function GlobeView({ clusters, children }: Props) {
  const sectors = useMemo(() => buildSectors(clusters), [clusters])
  const totals = getTotals(clusters)
  return (
    <div className="globe">
      <GlobeCanvas sectors={sectors} label={totals.description} />
      {children}
      <ClusterTotals totals={totals} />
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
