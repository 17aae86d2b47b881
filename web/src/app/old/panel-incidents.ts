import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'incidents',
  title: 'Open incidents',
  slot: 'centre',
  order: 2,
  view: lazyWithPreload(() => import('../../features/incidents/IncidentsPanel.tsx')),
})
