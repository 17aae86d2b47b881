import { Panel } from '../../../../components/layout/Panel.tsx'
import { AutonomyLevels } from './AutonomyLevels.tsx'
import { MaintenanceWindows } from './MaintenanceWindows.tsx'
import { ThresholdList } from './ThresholdList.tsx'

export default function MonitoringSettings() {
  return (
    <>
      <Panel title="Automatic fixes">
        <AutonomyLevels />
      </Panel>
      <MaintenanceWindows />
      <Panel title="Thresholds">
        <ThresholdList />
      </Panel>
    </>
  )
}
