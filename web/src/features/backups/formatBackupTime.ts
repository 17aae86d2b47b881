import { formatShortDate, formatShortTime } from '../../lib/format.ts'

/** Always includes the date, because a time alone reads as a duration beside a backup's age. */
export const formatBackupTime = (at: string): string => `${formatShortDate(at)} ${formatShortTime(at)}`
