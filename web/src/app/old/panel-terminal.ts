import { definePanel } from '../panelDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { useTerminalCount } from '../../features/terminal/store.ts'

export default definePanel({
  id: 'terminal',
  title: 'Terminals',
  key: 'r',
  slot: 'right',
  order: 3,
  role: 'operator',
  useCount: useTerminalCount,
  view: lazyWithPreload(() => import('../../features/terminal/TerminalsPanel.tsx')),
})
