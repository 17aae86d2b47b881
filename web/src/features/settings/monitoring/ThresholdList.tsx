import { useState } from 'react'
import { getMonitorSettings, updateMonitorSettings } from '../../incidents/api.ts'
import type { AlertThreshold, MeasureSettings, SettingsPage } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { capitalize } from '../../../lib/format.ts'
import { useHasRole } from '../../auth/store.ts'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { ThresholdDialog } from './ThresholdDialog.tsx'
import { formatThreshold } from './thresholds.ts'
import './monitoring-settings.css'

interface Chosen {
  readonly measure: MeasureSettings
  /** `CLUSTER TARGET`; null is for all. */
  readonly target: string | null
}

/** From which numbers on there is an alert: for all, and for single targets. */
export function ThresholdList() {
  const asked = useAnswer('monitor settings', getMonitorSettings)
  return (
    <QueryBoundary subject="the limits" query={asked} lines={8}>
      {(page) => <All page={page} onChanged={asked.reload} />}
    </QueryBoundary>
  )
}

function All({ page: { measures, settings }, onChanged }: { page: SettingsPage; onChanged: () => void }) {
  const admin = useHasRole('admin')
  const [chosen, setChosen] = useState<Chosen | null>(null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setChosen(null)
  }
  const save = (name: string, target: string | null, limit: AlertThreshold | null) =>
    run(async () => {
      const of = target === null ? settings.limits : (settings.targets[target] ?? {})
      const { [name]: _, ...others } = of
      const next = limit === null ? others : { ...others, [name]: limit }
      const { [target ?? '']: __, ...targets } = settings.targets
      await updateMonitorSettings(
        target === null
          ? { ...settings, limits: next }
          : { ...settings, targets: Object.keys(next).length > 0 ? { ...targets, [target]: next } : targets },
      )
      onChanged()
      close()
    })
  const own = Object.entries(settings.targets).flatMap(([target, of]) =>
    Object.entries(of).map(([name, limit]) => ({ target, name, limit })),
  )
  return (
    <>
      <ul className="rows">
        {measures.map((measure) => (
          <li key={measure.name}>
            <span className="row-main">
              <b>{capitalize(measure.name.replaceAll('-', ' '))}</b>
              <span className="row-about">
                {formatThreshold(measure.now, measure)}
                {settings.limits[measure.name] && ' · changed'}
              </span>
            </span>
            {admin && (
              <button
                type="button"
                className="btn"
                aria-label={`Change the limits of ${measure.name}`}
                onClick={() => setChosen({ measure, target: null })}
              >
                Change
              </button>
            )}
          </li>
        ))}
      </ul>
      {own.length > 0 && (
        <>
          <h3>For single targets</h3>
          <ul className="rows">
            {own.map(({ target, name, limit }) => {
              const measure = measures.find((each) => each.name === name)
              if (!measure) {
                return null
              }
              return (
                <li key={`${target} ${name}`}>
                  <span className="row-main">
                    <b>{target}</b>
                    <span className="row-about">
                      {name.replaceAll('-', ' ')}: {formatThreshold(limit, measure)}
                    </span>
                  </span>
                  {admin && (
                    <button
                      type="button"
                      className="btn"
                      disabled={busy}
                      aria-label={`Take back the limits of ${name} for ${target}`}
                      onClick={() => void save(name, target, null)}
                    >
                      Take back
                    </button>
                  )}
                </li>
              )
            })}
          </ul>
        </>
      )}
      {chosen && (
        <ThresholdDialog
          measure={chosen.measure}
          busy={busy}
          refusal={refusal}
          onClose={close}
          onSave={(target, limit) => save(chosen.measure.name, target, limit)}
        />
      )}
    </>
  )
}
