import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/guest/:vmid/:tab?',
  title: 'Guest',
  view: lazyWithPreload(() => import('../../features/guests/detail/GuestPage.tsx')),
})
