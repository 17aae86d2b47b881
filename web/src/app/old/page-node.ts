import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/node/:node',
  title: 'Node',
  view: lazyWithPreload(() => import('../../features/nodes/NodePage.tsx')),
})
