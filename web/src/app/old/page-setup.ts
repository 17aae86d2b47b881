import { definePage } from '../../lib/pageDefinition.ts'
import '../../features/setup/setupTokenStore.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/setup/:step?',
  title: 'Set-up',
  scope: 'app',
  alone: true,
  view: lazyWithPreload(() => import('../../features/setup/SetupPage.tsx')),
})
