import { Panel } from '../../components/layout/Panel.tsx'
import { AppearanceControls } from './AppearanceControls.tsx'

export default function AppearanceSettings() {
  return (
    <Panel title="Theme">
      <p className="dim">These preferences are stored in this browser.</p>
      <div className="settings-facts">
        <AppearanceControls
          hint={
            <p className="entry-hint">
              Jarvis has glow effects and animation, Ops has glow effects only, and Minimal has neither, which
              suits slow devices.
            </p>
          }
        />
      </div>
    </Panel>
  )
}
