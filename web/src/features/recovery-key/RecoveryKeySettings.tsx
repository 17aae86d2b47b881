import { Panel } from '../../components/layout/Panel.tsx'
import { RecoveryKeyForm } from './RecoveryKeyForm.tsx'

export default function RecoveryKeySettings() {
  return (
    <Panel title="Backups of Jarvis">
      <RecoveryKeyForm />
    </Panel>
  )
}
