import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'home',
  title: 'Home',
  slot: 'centre',
  order: 5,
  view: lazyWithPreload(() => import('../../features/home/HomePanel.tsx')),
})
