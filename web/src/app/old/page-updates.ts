import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/updates/:node?',
  title: 'Updates',
  palette: ['packages', 'upgrade', 'apt', 'security', 'patches', 'maintenance'],
  places: [{ path: '/updates', title: 'Updates' }],
  view: lazyWithPreload(() => import('../../features/updates/UpdatesPage.tsx')),
})
