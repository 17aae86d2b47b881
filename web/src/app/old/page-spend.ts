import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/spend',
  title: 'Spend',
  scope: 'app',
  role: 'operator',
  palette: ['cost', 'costs', 'money', 'budget', 'tokens', 'models'],
  view: lazyWithPreload(() => import('../../features/spending/SpendingPage.tsx')),
})
