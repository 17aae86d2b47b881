import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/tools/:tool?',
  title: 'Tools',
  scope: 'app',
  key: 'x',
  palette: ['actions', 'catalogue', 'api', 'tiers'],
  places: [{ path: '/tools', title: 'Tools' }],
  view: lazyWithPreload(() => import('../../features/tools/ToolsPage.tsx')),
})
