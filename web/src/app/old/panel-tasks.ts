import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useResourceCount } from '../../features/clusters/useResourceCount.ts'

export default definePanel({
  id: 'tasks',
  title: 'Tasks',
  key: 't',
  slot: 'right',
  order: 1,
  useCount: () => useResourceCount('tasks'),
  scrolls: true,
  view: lazyWithPreload(() => import('../../features/activity/tasks/TasksPanel.tsx')),
})
