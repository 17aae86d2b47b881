import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'globe',
  title: 'The cluster now',
  slot: 'centre',
  order: 1,
  view: lazyWithPreload(() => import('../../features/overview/globe/GlobePanel.tsx')),
})
