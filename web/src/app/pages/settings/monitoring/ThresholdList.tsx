import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Details } from '../../../../components/layout/Details.tsx'
import { RowButton } from '../../../../components/RowButton.tsx'
import { ErrorMessage } from '../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import type { MeasureSettings, SettingsPage } from '../../../../contract/rest.gen.ts'
import { useHasRole } from '../../../../features/auth/store.ts'
import {
  getMonitorSettings,
  MONITOR_SETTINGS_KEY,
  updateMonitorSettings,
} from '../../../../features/problems/api.ts'
import {
  applyThresholdChange,
  formatMeasureName,
  formatThreshold,
  getBaseMeasure,
  type ThresholdChange,
} from '../../../../features/problems/thresholds.ts'
import { ThresholdDialog } from './ThresholdDialog.tsx'

/** The alert thresholds and their overrides for single targets. */
export function ThresholdList() {
  const settings = useQuery({ queryKey: MONITOR_SETTINGS_KEY, queryFn: getMonitorSettings })
  return (
    <QueryBoundary subject="thresholds" query={settings} lines={2}>
      {(page) => <Thresholds {...page} />}
    </QueryBoundary>
  )
}

function Thresholds({ measures, settings }: SettingsPage) {
  const isAdmin = useHasRole('admin')
  const client = useQueryClient()
  const [edited, setEdited] = useState<MeasureSettings | null>(null)
  const save = useMutation({
    mutationFn: (change: ThresholdChange) => updateMonitorSettings(applyThresholdChange(settings, change)),
    onSuccess: (page) => {
      client.setQueryData(MONITOR_SETTINGS_KEY, page)
      setEdited(null)
    },
  })
  const edit = (measure: MeasureSettings | null) => {
    save.reset()
    setEdited(measure)
  }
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
                  onClick={() => edit(measure)}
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
                    disabled={save.isPending}
                    onClick={() => save.mutate({ measure: measure.name, target, threshold: null })}
                  />
                )}
              </li>
            ))}
          </ul>
        </>
      )}
      {edited ? (
        <ThresholdDialog
          measure={edited}
          busy={save.isPending}
          error={save.error}
          onSave={save.mutate}
          onClose={() => edit(null)}
        />
      ) : (
        <ErrorMessage error={save.error} />
      )}
    </>
  )
}
