import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useResourceCount } from '../../features/clusters/useResourceCount.ts'

export default definePanel({
  id: 'nodes',
  title: 'Nodes',
  key: 'n',
  slot: 'left',
  order: 1,
  useCount: () => useResourceCount('nodes'),
  view: lazyWithPreload(() => import('../../features/nodes/NodesPanel.tsx')),
})
