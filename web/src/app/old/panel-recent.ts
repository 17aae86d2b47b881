import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'recent',
  title: 'Latest events',
  key: 'e',
  slot: 'right',
  order: 2,
  view: lazyWithPreload(() => import('../../features/overview/RecentEventsPanel.tsx')),
})
