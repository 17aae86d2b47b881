import { lazy, Suspense, useState } from 'react'
import { Loading } from '../../components/Notice.tsx'
import { Panel } from '../../components/Panel.tsx'
import { ViewSwitch } from '../../components/ViewSwitch.tsx'
import { GlobeLegend, GlobeView } from './globe/GlobeView.tsx'
import type { PanelProps } from './panelProps.ts'

const HeatMapView = lazy(() => import('./heatmap/HeatMapView.tsx'))

const VIEWS = ['Globe', 'Heat map'] as const

export function ClusterMapPanel({ clusters }: PanelProps) {
  const [view, setView] = useState<(typeof VIEWS)[number]>('Globe')
  return (
    <Panel
      title="Cluster map"
      className="overview-map"
      actions={<ViewSwitch label="Map view" options={VIEWS} value={view} onChange={setView} />}
    >
      {view === 'Globe' ? (
        <GlobeView clusters={clusters}>
          <GlobeLegend />
        </GlobeView>
      ) : (
        <Suspense fallback={<Loading subject="the heat map" />}>
          <HeatMapView clusters={clusters} />
        </Suspense>
      )}
    </Panel>
  )
}
