import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import type { AlertThreshold } from '../../../contract/rest.gen.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { getMonitorSettings, MONITOR_SETTINGS_KEY, updateMonitorSettings } from '../api.ts'
import { applyThresholdChange, GUEST_DISK, getFileSystemMeasure } from '../thresholds.ts'

export interface FileSystemRef {
  readonly cluster: string
  /** `guest/VMID` */
  readonly target: string
  readonly mountPoint: string
}

export const IGNORED: AlertThreshold = {
  warning: null,
  critical: null,
  warningEnds: null,
  criticalEnds: null,
  forMinutes: null,
  ignored: true,
}

/** The thresholds of one file system, those that it would inherit, and a way to change them. */
export function useFileSystemThreshold({ cluster, target, mountPoint }: FileSystemRef) {
  const client = useQueryClient()
  const isAdmin = useHasRole('admin')
  const isScoped = useIsScopedUser()
  const { data } = useQuery({
    queryKey: MONITOR_SETTINGS_KEY,
    queryFn: getMonitorSettings,
    enabled: !isScoped,
  })
  const key = { target: `${cluster} ${target}`, measure: getFileSystemMeasure(mountPoint) }
  const save = useMutation({
    // The request replaces all thresholds, so it starts from the current ones.
    mutationFn: async (threshold: AlertThreshold | null) =>
      updateMonitorSettings(
        applyThresholdChange((await getMonitorSettings()).settings, { ...key, threshold }),
      ),
    onSuccess: (page) => client.setQueryData(MONITOR_SETTINGS_KEY, page),
  })
  const ofGuest = data?.settings.targets[key.target]
  return {
    own: ofGuest?.[key.measure],
    inherited: ofGuest?.[GUEST_DISK] ?? data?.measures.find(({ name }) => name === GUEST_DISK)?.now,
    canEdit: isAdmin && data !== undefined,
    save,
  }
}
