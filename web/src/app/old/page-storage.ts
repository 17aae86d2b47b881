import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/storage/:node/:id',
  title: 'Storage',
  view: lazyWithPreload(() => import('../../features/storage/StoragePage.tsx')),
})
