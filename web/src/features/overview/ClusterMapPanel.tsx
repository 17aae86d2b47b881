import { lazy, Suspense } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ViewSwitch } from '../../components/layout/ViewSwitch.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import { GuestMapView } from './guestMap/GuestMapView.tsx'
import { MAP_VIEWS, useMapViewStore } from './mapViewStore.ts'
import { isSingleNode, type PanelProps } from './panelProps.ts'

const views = {
  Guests: GuestMapView,
  'Heat map': lazy(() => import('./heatmap/HeatMapView.tsx')),
  Globe: lazy(() => import('./globe/OverviewGlobe.tsx')),
} as const

export function ClusterMapPanel({ scope, clusters }: PanelProps) {
  const { view } = useMapViewStore()
  const View = views[view]
  return (
    <Panel
      title={isSingleNode(clusters) ? 'Guests' : 'Cluster map'}
      className="overview-map"
      actions={
        <ViewSwitch
          label="Map view"
          options={MAP_VIEWS}
          value={view}
          onChange={(next) => useMapViewStore.setState({ view: next })}
        />
      }
    >
      <Suspense fallback={<Loading subject="the map" />}>
        <View scope={scope} clusters={clusters} />
      </Suspense>
    </Panel>
  )
}
