import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/past/:at?',
  title: 'The past',
  palette: ['time', 'history', 'back then', 'night'],
  places: [{ path: '/past', title: 'The past' }],
  view: lazyWithPreload(() => import('../../features/history/ReplayPage.tsx')),
})
