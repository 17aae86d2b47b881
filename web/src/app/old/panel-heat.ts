import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'heat',
  title: 'Every guest',
  slot: 'centre',
  order: 4,
  view: lazyWithPreload(() => import('../../features/overview/heatmap/HeatMapPanel.tsx')),
})
