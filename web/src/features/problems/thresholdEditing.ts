import type { SettingsPage } from '../../contract/rest.gen.ts'
import { refetchQuery, setQueryData } from '../../lib/api/queryClient.ts'
import type { Versioned } from '../../lib/api/versions.ts'
import { monitorSettingsQuery, updateMonitorSettings } from './api.ts'
import { applyThresholdChange, type ThresholdChange } from './thresholds.ts'

export type ThresholdPage = Versioned<SettingsPage>

/** The options of `useSettingsForm` that all threshold forms share. */
export const THRESHOLD_EDITING = {
  reload: () => refetchQuery(monitorSettingsQuery),
  labels: {
    limits: 'Thresholds',
    targets: 'Overrides',
    forMinutes: 'Minimum duration',
    warningEnds: 'Warning',
    criticalEnds: 'Critical',
  },
}

export async function saveThreshold({ settings, version }: ThresholdPage, change: ThresholdChange) {
  setQueryData(
    monitorSettingsQuery,
    await updateMonitorSettings(applyThresholdChange(settings, change), version),
  )
}
