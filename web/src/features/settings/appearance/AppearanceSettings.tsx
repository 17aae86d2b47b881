import { AppearanceControls } from '../../appearance/AppearanceControls.tsx'
import { resetLayout } from '../../appearance/layoutStore.ts'

export default function AppearanceSettings() {
  return (
    <>
      <section className="settings-block settings-choices">
        <p>These choices are kept in this browser.</p>
        <AppearanceControls
          hint={
            <p className="entry-hint">
              Jarvis glows and moves, ops only glows, minimal does neither and spares a weak machine.
            </p>
          }
        />
      </section>
      <section className="settings-block" aria-labelledby="panels-title">
        <h2 id="panels-title">Panels</h2>
        <p>Panels that were collapsed or moved go back to where they were made to be.</p>
        <div className="form-buttons">
          <button type="button" className="btn" onClick={resetLayout}>
            Put the panels back
          </button>
        </div>
      </section>
    </>
  )
}
