import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { formatCount, UNKNOWN } from '../../lib/format.ts'

export const USAGE_THRESHOLDS = { warningThreshold: 0.8, criticalThreshold: 0.9 } as const

const CRITICAL_DAYS = 7
const WARNING_DAYS = 30
export const MAX_FORECAST_DAYS = 365

const contentNames: Readonly<Record<string, string>> = {
  images: 'VM disks',
  rootdir: 'CT volumes',
  backup: 'Backups',
  iso: 'ISO images',
  vztmpl: 'CT templates',
  snippets: 'Snippets',
  import: 'Imports',
}

export const getContentName = (kind: string): string => contentNames[kind] ?? kind

const typeNames: Readonly<Record<string, string>> = {
  btrfs: 'BTRFS',
  cephfs: 'CephFS',
  cifs: 'SMB share',
  dir: 'Directory',
  iscsi: 'iSCSI',
  lvm: 'LVM',
  lvmthin: 'LVM-Thin',
  nfs: 'NFS share',
  pbs: 'Backup server',
  rbd: 'Ceph RBD',
  zfs: 'ZFS over iSCSI',
  zfspool: 'ZFS',
}

export const getTypeName = (type: string): string => typeNames[type] ?? type

export function getUsageTone(fraction: number | null): 'warn' | 'bad' | undefined {
  if (fraction === null || fraction < USAGE_THRESHOLDS.warningThreshold) {
    return undefined
  }
  return fraction < USAGE_THRESHOLDS.criticalThreshold ? 'warn' : 'bad'
}

interface Forecast {
  readonly text: string
  readonly tone?: 'warn' | 'bad'
}

export function describeForecast(
  outlook: Pick<StorageOutlook, 'trend' | 'daysUntilFull'> | undefined,
): Forecast {
  if (!outlook) {
    return { text: UNKNOWN }
  }
  const { trend, daysUntilFull } = outlook
  if (trend !== 'growing') {
    return { text: trend === 'stable' ? 'Stable' : 'Not enough data' }
  }
  if (daysUntilFull === null || daysUntilFull > MAX_FORECAST_DAYS) {
    return { text: daysUntilFull === null ? 'Growing' : 'Full in over a year' }
  }
  const text =
    daysUntilFull < 1 ? 'Full within a day' : `Full in ${formatCount(Math.round(daysUntilFull), 'day')}`
  if (daysUntilFull <= CRITICAL_DAYS) {
    return { text, tone: 'bad' }
  }
  return daysUntilFull <= WARNING_DAYS ? { text, tone: 'warn' } : { text }
}
