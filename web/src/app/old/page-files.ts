import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/node/:node/files/:at?',
  title: 'Files',
  view: lazyWithPreload(() => import('../../features/files/FilesPage.tsx')),
})
