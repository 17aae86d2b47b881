import { AutonomyLevels } from './AutonomyLevels.tsx'
import { ThresholdList } from './ThresholdList.tsx'
import { MaintenanceWindows } from './MaintenanceWindows.tsx'

/** How much the monitor may do, when it leaves things alone, and from which numbers on it tells. */
export default function MonitoringSettings() {
  return (
    <>
      <section className="settings-block" aria-labelledby="autonomy-title">
        <h2 id="autonomy-title">Autonomy</h2>
        <AutonomyLevels />
      </section>
      <section className="settings-block" aria-labelledby="windows-title">
        <h2 id="windows-title">Maintenance</h2>
        <MaintenanceWindows />
      </section>
      <section className="settings-block" aria-labelledby="monitor-limits-title">
        <h2 id="monitor-limits-title">Limits</h2>
        <ThresholdList />
      </section>
    </>
  )
}
