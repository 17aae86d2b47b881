import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Details } from '../../../../components/layout/Details.tsx'
import { RowButton } from '../../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import type { MeasureSettings } from '../../../../contract/rest.gen.ts'
import { useHasRole } from '../../../../features/auth/store.ts'
import { monitorSettingsQuery } from '../../../../features/problems/api.ts'
import {
  saveThreshold,
  THRESHOLD_EDITING,
  type ThresholdPage,
} from '../../../../features/problems/thresholdEditing.ts'
import {
  formatMeasureName,
  formatThreshold,
  getBaseMeasure,
} from '../../../../features/problems/thresholds.ts'
import { useSettingsChange } from '../../../../hooks/useSettingsForm.ts'
import { ThresholdDialog } from './ThresholdDialog.tsx'

/** The alert thresholds and their overrides for single targets. */
export function ThresholdList() {
  const settings = useQuery(monitorSettingsQuery)
  return (
    <QueryBoundary subject="thresholds" query={settings} lines={2}>
      {(page) => <Thresholds page={page} />}
    </QueryBoundary>
  )
}

function Thresholds({ page }: { readonly page: ThresholdPage }) {
  const { measures, settings } = page
  const isAdmin = useHasRole('admin')
  const [edited, setEdited] = useState<MeasureSettings | null>(null)
  const removal = useSettingsChange({
    ...THRESHOLD_EDITING,
    stored: page,
    save: saveThreshold,
    isRemoval: true,
  })
  const overrides = Object.entries(settings.targets).flatMap(([target, thresholds]) =>
    Object.entries(thresholds).flatMap(([name, threshold]) => {
      const measure = measures.find((candidate) => candidate.name === getBaseMeasure(name))
      return measure ? [{ target, measure: { ...measure, name }, threshold }] : []
    }),
  )
  const customizedCount = measures.filter(({ name }) => settings.limits[name]).length
  return (
    <>
      <p className="dim">
        {customizedCount === 0
          ? 'Alerts use the default thresholds.'
          : `${customizedCount} of ${measures.length} thresholds are customized.`}
      </p>
      <Details title="Show thresholds">
        <ul className="rows">
          {measures.map((measure) => (
            <li key={measure.name}>
              <span className="row-main">
                <b>{formatMeasureName(measure.name)}</b>
                <span className="row-description">
                  {formatThreshold(measure.now, measure)}
                  {settings.limits[measure.name] && ' · Customized'}
                </span>
              </span>
              {isAdmin && (
                <RowButton
                  label="Edit"
                  subject={formatMeasureName(measure.name)}
                  onClick={() => setEdited(measure)}
                />
              )}
            </li>
          ))}
        </ul>
      </Details>
      {overrides.length > 0 && (
        <>
          <h3>Overrides</h3>
          <ul className="rows">
            {overrides.map(({ target, measure, threshold }) => (
              <li key={`${target} ${measure.name}`}>
                <span className="row-main">
                  <b>{target}</b>
                  <span className="row-description">
                    {formatMeasureName(measure.name)} · {formatThreshold(threshold, measure)}
                  </span>
                </span>
                {isAdmin && (
                  <RowButton
                    label="Remove override"
                    subject={`of ${formatMeasureName(measure.name)} for ${target}`}
                    disabled={removal.isSaving}
                    onClick={() => removal.submit({ measure: measure.name, target, threshold: null })}
                  />
                )}
              </li>
            ))}
          </ul>
        </>
      )}
      <ErrorMessage error={removal.error} />
      {edited && <ThresholdDialog page={page} measure={edited} onClose={() => setEdited(null)} />}
    </>
  )
}
