import { formatPercent } from '../../lib/format.ts'

interface Props {
  readonly label: string
  /** From 0 to 1. A missing value is shown as unknown. */
  readonly fraction: number | null | undefined
  /** Replaces the percentage. */
  readonly text?: string | undefined
  readonly warningThreshold?: number | undefined
  readonly criticalThreshold?: number | undefined
  /** Puts the label and the figure above the bar. */
  readonly showLabel?: boolean | undefined
}

function getTone(fraction: number, warningThreshold: number, criticalThreshold: number) {
  if (fraction >= criticalThreshold) {
    return 'bad'
  }
  return fraction >= warningThreshold ? 'warn' : 'ok'
}

export function UsageBar({
  label,
  fraction,
  text,
  warningThreshold = 0.8,
  criticalThreshold = 0.92,
  showLabel = false,
}: Props) {
  const known = fraction != null && Number.isFinite(fraction)
  const figure = known ? (text ?? formatPercent(fraction)) : 'Unknown'
  return (
    <span
      className={showLabel ? 'usage usage-labelled' : 'usage'}
      role="img"
      aria-label={`${label}: ${figure}`}
      data-tone={known ? getTone(fraction, warningThreshold, criticalThreshold) : 'unknown'}
    >
      {showLabel && <span className="usage-label truncate">{label}</span>}
      <span className="usage-track">
        {known && <span style={{ width: `${Math.min(1, Math.max(0, fraction)) * 100}%` }} />}
      </span>
      <span className="usage-figure">{figure}</span>
    </span>
  )
}
