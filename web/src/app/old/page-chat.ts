import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/chat/:id?',
  title: 'Chat',
  scope: 'app',
  tab: 2,
  key: 'c',
  palette: ['ask', 'assistant', 'jarvis', 'talk', 'question'],
  places: [{ path: '/chat', title: 'Chat' }],
  view: lazyWithPreload(() => import('../../features/chat/ChatPage.tsx')),
})
