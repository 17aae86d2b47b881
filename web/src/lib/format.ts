export const UNKNOWN = '—'

type OptionalNumber = number | null | undefined

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB']

export function formatBytes(value: OptionalNumber): string {
  if (value == null) {
    return UNKNOWN
  }
  let size = value
  let unit = 0
  while (size >= 1024 && unit < BYTE_UNITS.length - 1) {
    size /= 1024
    unit++
  }
  return `${size >= 100 || unit === 0 ? Math.round(size) : size.toFixed(1)} ${BYTE_UNITS[unit]}`
}

export const formatByteRate = (value: OptionalNumber): string =>
  value == null ? UNKNOWN : `${formatBytes(value)}/s`

export const formatCelsius = (celsius: OptionalNumber): string =>
  celsius == null ? UNKNOWN : `${celsius} °C`

export const formatWatts = (watts: OptionalNumber): string =>
  watts == null ? UNKNOWN : `${Math.round(watts)} W`

/** Formats a fraction: "0.4%" below 10%, otherwise "44%". */
export const formatPercent = (fraction: OptionalNumber): string => {
  if (fraction == null) {
    return UNKNOWN
  }
  const value = fraction * 100
  return `${value > 0 && value < 9.95 ? value.toFixed(1) : Math.round(value)}%`
}

/** Formats millionths of a US dollar. Amounts below one cent have four decimals. */
export function formatUsd(micros: number): string {
  const dollars = micros / 1_000_000
  if (dollars === 0 || dollars >= 0.01) {
    return `$${dollars.toLocaleString('en', { minimumFractionDigits: 2, maximumFractionDigits: 2 })}`
  }
  return dollars < 0.0001 ? '< $0.0001' : `$${dollars.toFixed(4)}`
}

export const safeRatio = (part: OptionalNumber, total: OptionalNumber): number | null =>
  part == null || total == null || total <= 0 ? null : part / total

/** The two largest units: "12d 4h", "3h 20m", "42s". */
export function formatDuration(seconds: OptionalNumber): string {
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

/** Formats "1.0 GiB of 4.0 GiB". Either value can be unknown. */
export function formatUsage(used: OptionalNumber, total: OptionalNumber): string {
  if (total == null) {
    return formatBytes(used)
  }
  return used == null
    ? `${formatBytes(total)}, usage unknown`
    : `${formatBytes(used)} of ${formatBytes(total)}`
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

/** Formats "14:30". */
export const formatShortTime = (at: number | string): string => formatTime(at).slice(0, 5)

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Formats "25 Dec", with the year if it is not the current one. */
export function formatShortDate(at: number | string): string {
  const date = new Date(at)
  const dayAndMonth = `${date.getDate()} ${MONTHS[date.getMonth()]}`
  return date.getFullYear() === new Date().getFullYear()
    ? dayAndMonth
    : `${dayAndMonth} ${date.getFullYear()}`
}

/** Formats "14:30:05" for today and "25 Dec 14:30" for any other day. */
export function formatTimestamp(at: number | string): string {
  if (formatDate(at) === formatDate(Date.now())) {
    return formatTime(at)
  }
  return `${formatShortDate(at)} ${formatShortTime(at)}`
}

/** A guest such as "web (101)", or a subject such as "pve1 is". */
const LEADING_NAME = /^(\S+ \(\d+\)|\S*\d\S* (is|has|was) )/

/** Keeps the spelling of a name at the start. */
export const capitalize = (text: string): string =>
  LEADING_NAME.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1)

function pluralize(noun: string): string {
  if (/[^aeiou]y$/.test(noun)) {
    return `${noun.slice(0, -1)}ies`
  }
  return /(?:s|x|ch|sh)$/.test(noun) ? `${noun}es` : `${noun}s`
}

/** Formats "1 node" or "5,000 guests". Pass `plural` for an irregular noun. */
export const formatCount = (count: number, singular: string, plural = pluralize(singular)): string =>
  `${count.toLocaleString('en')} ${count === 1 ? singular : plural}`

/** Formats the duration of a finished operation. */
export const formatElapsed = (milliseconds: number): string =>
  milliseconds < 1_000 ? `${Math.round(milliseconds)} ms` : `${(milliseconds / 1_000).toFixed(1)} s`
