import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { definePage } from '../../lib/pageDefinition.ts'

export default definePage({
  path: '/wall',
  title: 'Wall display',
  scope: 'app',
  alone: true,
  key: 'w',
  palette: ['kiosk', 'tv', 'fullscreen', 'monitor'],
  view: lazyWithPreload(() => import('../../features/wall/WallPage.tsx')),
})
