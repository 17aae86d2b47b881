import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePanel({
  id: 'cameras',
  title: 'Cameras',
  slot: 'centre',
  order: 5,
  view: lazyWithPreload(() => import('../../features/cameras/CamerasPanel.tsx')),
})
