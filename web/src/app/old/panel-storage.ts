import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useResourceCount } from '../../features/clusters/useResourceCount.ts'

export default definePanel({
  id: 'storage',
  title: 'Storage',
  key: 's',
  slot: 'left',
  order: 3,
  useCount: () => useResourceCount('storages'),
  view: lazyWithPreload(() => import('../../features/storage/StoragePanel.tsx')),
})
