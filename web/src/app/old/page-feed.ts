import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/feed',
  title: 'Feed',
  tab: 1,
  key: 'f',
  palette: ['events', 'log', 'history'],
  view: lazyWithPreload(() => import('../../features/activity/events/FeedPage.tsx')),
})
