import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/runbooks',
  title: 'Runbooks',
  palette: ['automation', 'cures', 'restart', 'self healing', 'dry run'],
  view: lazyWithPreload(() => import('../../features/automation/RunbooksPage.tsx')),
})
