import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'trends',
  title: 'Trends',
  slot: 'centre',
  order: 3,
  view: lazyWithPreload(() => import('../../features/overview/TrendsPanel.tsx')),
})
