import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/approvals/:id',
  title: 'Approval',
  scope: 'app',
  role: 'operator',
  view: lazyWithPreload(() => import('../../features/approvals/ApprovalPage.tsx')),
})
