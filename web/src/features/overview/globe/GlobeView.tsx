import { useEffect, useMemo, useRef } from 'react'
import { prefersReducedMotion } from '../../../lib/animate.ts'
import { onResize } from '../../../lib/canvas.ts'
import { formatPercent } from '../../../lib/format.ts'
import { useLayoutStore } from '../../appearance/layoutStore.ts'
import { useThemeKey } from '../../appearance/theme.ts'
import type { Cluster } from '../../clusters/clusterState.ts'
import { clusterUsage } from '../../clusters/trendStore.ts'
import { readGlobePalette } from './geometry.ts'
import { type NodeSector, buildSectors } from './model.ts'
import { drawRing } from './ring.ts'
import { type GlobeRenderer, createGlobeRenderer } from './globeRenderer.ts'
import './globe.css'

/** The globe between the four figures of the cluster; fills what it is put into. */
export function GlobeView({ cluster }: { cluster: Cluster }) {
  const list = useMemo(() => buildSectors(cluster), [cluster])
  const guests = [...cluster.guests.values()].filter((guest) => !guest.template)
  const running = guests.filter((guest) => guest.status === 'running').length
  const online = list.filter((sector) => sector.state === 'online').length
  const { cpu, memory } = clusterUsage(cluster)
  return (
    <div className="globe-stage">
      <dl className="globe-stats">
        <Stat name="Nodes" value={list.length > 0 ? `${online}/${list.length}` : '—'} note="online" />
        <Stat
          name="Guests"
          value={guests.length > 0 ? running.toLocaleString('en') : '—'}
          note={guests.length > 0 ? `running of ${guests.length.toLocaleString('en')}` : 'none seen'}
        />
      </dl>
      <Sphere
        list={list}
        label={`${online} of ${list.length} nodes online, ${running} of ${guests.length} guests running`}
      />
      <dl className="globe-stats globe-stats-right">
        <Stat name="CPU" value={formatPercent(cpu)} note="of all cores" />
        <Stat name="Memory" value={formatPercent(memory)} note="of all nodes" />
      </dl>
    </div>
  )
}

const Stat = ({ name, value, note }: { name: string; value: string; note: string }) => (
  <div className="stat">
    <dt>{name}</dt>
    <dd>
      <b>{value}</b>
      <span>{note}</span>
    </dd>
  </div>
)

function Sphere({ list, label }: { list: readonly NodeSector[]; label: string }) {
  const ring = useRef<HTMLCanvasElement>(null)
  const sphere = useRef<GlobeRenderer>(null)
  const mode = useLayoutStore((layout) => layout.mode)
  const look = useThemeKey()
  useEffect(() => {
    const turning = ring.current && createGlobeRenderer(ring.current)
    sphere.current = turning
    return () => turning?.stop()
  }, [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colours follow the look
  useEffect(() => {
    const element = ring.current
    if (!element) {
      return
    }
    const colours = readGlobePalette()
    const still = mode === 'minimal' || prefersReducedMotion()
    // Also calls back the first time, once the page is laid out.
    return onResize(element, () => {
      drawRing(element, list, colours)
      sphere.current?.show(list, colours, still)
    })
  }, [list, mode, look])
  return (
    <div className="globe-canvas">
      <canvas ref={ring} role="img" aria-label={label} />
    </div>
  )
}
