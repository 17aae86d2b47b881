import { useEffect } from 'react'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { useTerminalStore } from '../../features/terminal/store.ts'
import TerminalsPanel from '../../features/terminal/TerminalsPanel.tsx'
import { closeOverlay } from '../overlayStore.ts'

export default function TerminalsDialog() {
  // The dialog would cover the terminal that the user has just opened or selected.
  useEffect(() => useTerminalStore.subscribe(closeOverlay), [])
  return (
    <TitledDialog title="Terminals" onClose={closeOverlay}>
      <TerminalsPanel />
    </TitledDialog>
  )
}
