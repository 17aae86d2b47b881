import { Panel } from '../../components/layout/Panel.tsx'
import { SshSetup } from './SshSetup.tsx'

export default function SshSettings() {
  return (
    <Panel title="SSH access">
      <SshSetup />
    </Panel>
  )
}
