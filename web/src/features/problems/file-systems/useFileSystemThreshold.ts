import { useQuery } from '@tanstack/react-query'
import type { AlertThreshold } from '../../../contract/rest.gen.ts'
import { useHasRole, useIsScopedUser } from '../../auth/store.ts'
import { monitorSettingsQuery } from '../api.ts'
import { saveThreshold, type ThresholdPage } from '../thresholdEditing.ts'
import { GUEST_DISK, getFileSystemMeasure } from '../thresholds.ts'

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

const getKey = ({ cluster, target, mountPoint }: FileSystemRef) => ({
  target: `${cluster} ${target}`,
  measure: getFileSystemMeasure(mountPoint),
})

/** The thresholds of one file system, and those that it would inherit. */
export function findFileSystemThreshold(page: ThresholdPage | undefined, fileSystem: FileSystemRef) {
  const key = getKey(fileSystem)
  const ofGuest = page?.settings.targets[key.target]
  return {
    own: ofGuest?.[key.measure],
    inherited: ofGuest?.[GUEST_DISK] ?? page?.measures.find(({ name }) => name === GUEST_DISK)?.now,
  }
}

export const saveFileSystemThreshold = (
  page: ThresholdPage,
  fileSystem: FileSystemRef,
  threshold: AlertThreshold | null,
) => saveThreshold(page, { ...getKey(fileSystem), threshold })

export function useFileSystemThreshold(fileSystem: FileSystemRef) {
  const isAdmin = useHasRole('admin')
  const isScoped = useIsScopedUser()
  const page = useQuery({ ...monitorSettingsQuery, enabled: !isScoped }).data
  return { page, own: findFileSystemThreshold(page, fileSystem).own, canEdit: isAdmin && page !== undefined }
}
