export const UNKNOWN = '—'

type Maybe = number | null | undefined

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB']

export function formatBytes(value: Maybe): string {
  if (value == null) {
    return UNKNOWN
  }
  let size = value
  let unit = 0
  while (size >= 1024 && unit < units.length - 1) {
    size /= 1024
    unit++
  }
  return `${size >= 100 || unit === 0 ? Math.round(size) : size.toFixed(1)} ${units[unit]}`
}

export const formatByteRate = (value: Maybe): string => (value == null ? UNKNOWN : `${formatBytes(value)}/s`)

/** Of what stands in whole degrees Celsius. */
export const formatCelsius = (celsius: Maybe): string => (celsius == null ? UNKNOWN : `${celsius} °C`)

export const formatPercent = (fraction: Maybe): string => {
  if (fraction == null) {
    return UNKNOWN
  }
  const value = fraction * 100
  return `${value > 0 && value < 10 ? value.toFixed(1) : Math.round(value)}%`
}

/** Millionths of a US dollar; what is less than a cent keeps its first digits. */
export function formatUsd(micros: number): string {
  const dollars = micros / 1_000_000
  if (dollars === 0 || dollars >= 0.01) {
    return `$${dollars.toLocaleString('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 })}`
  }
  return dollars < 0.0001 ? '< $0.0001' : `$${dollars.toFixed(4)}`
}

export const safeRatio = (part: Maybe, whole: Maybe): number | null =>
  part == null || whole == null || whole <= 0 ? null : part / whole

/** The two largest units: "12d 4h", "3h 20m", "42s". */
export function formatDuration(seconds: Maybe): string {
  if (seconds == null || seconds < 0) {
    return UNKNOWN
  }
  const parts: [number, string][] = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor((seconds % 86_400) / 3_600), 'h'],
    [Math.floor((seconds % 3_600) / 60), 'm'],
    [Math.floor(seconds % 60), 's'],
  ]
  const first = parts.findIndex(([count]) => count > 0)
  if (first < 0) {
    return '0s'
  }
  return parts
    .slice(first, first + 2)
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}${unit}`)
    .join(' ')
}

export const secondsSince = (iso: string | null | undefined, now: number): number | null =>
  iso == null ? null : Math.max(0, (now - Date.parse(iso)) / 1_000)

/** What is used of what there is; either may be unknown. */
export function formatUsage(used: Maybe, total: Maybe): string {
  if (total == null) {
    return formatBytes(used)
  }
  return used == null ? `${formatBytes(total)}, use unknown` : `${formatBytes(used)} of ${formatBytes(total)}`
}

export function formatMilliseconds(value: number): string {
  if (value < 0.1) {
    return '< 0.1 ms'
  }
  return value < 1_000 ? `${value.toFixed(1)} ms` : `${(value / 1_000).toFixed(1)} s`
}

const pad = (value: number) => String(value).padStart(2, '0')

export function formatTime(at: number | string): string {
  const date = new Date(at)
  return `${pad(date.getHours())}:${pad(date.getMinutes())}:${pad(date.getSeconds())}`
}

export function formatDate(at: number | string): string {
  const date = new Date(at)
  return `${date.getFullYear()}-${pad(date.getMonth() + 1)}-${pad(date.getDate())}`
}

/** The time, with the day before it when that is not today. */
export const formatTimestamp = (at: string): string =>
  formatDate(at) === formatDate(Date.now()) ? formatTime(at) : `${formatDate(at).slice(5)} ${formatTime(at).slice(0, 5)}`

export const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)

export const formatCount = (value: number, one: string, many = `${one}s`): string =>
  `${value.toLocaleString('en')} ${value === 1 ? one : many}`

/** How long something took that is over. */
export const formatElapsed = (milliseconds: number): string =>
  milliseconds < 1_000 ? `${Math.round(milliseconds)} ms` : `${(milliseconds / 1_000).toFixed(1)} s`
