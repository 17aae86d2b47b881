import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/audit/:call?',
  title: 'Audit',
  scope: 'app',
  role: 'admin',
  palette: ['record', 'who did what', 'log', 'verify'],
  places: [{ path: '/audit', title: 'Audit', role: 'admin' }],
  view: lazyWithPreload(() => import('../../features/activity/audit/AuditPage.tsx')),
})
