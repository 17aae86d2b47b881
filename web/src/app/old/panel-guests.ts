import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useResourceCount } from '../../features/clusters/useResourceCount.ts'

export default definePanel({
  id: 'guests',
  title: 'Guests',
  key: 'g',
  slot: 'left',
  order: 2,
  useCount: () => useResourceCount('guests'),
  view: lazyWithPreload(() => import('../../features/guests/GuestsPanel.tsx')),
})
