import './sparkline.css'

const WIDTH = 100
const HEIGHT = 30

interface Props {
  /** Oldest first, at equal intervals. Null is a gap. */
  readonly values: readonly (number | null)[]
  /** The accessible name, such as "CPU usage in the last hour". */
  readonly label: string
  /** The value at the top edge. Default: a little above the largest value. */
  readonly max?: number | undefined
  /** The number of a `--chart-…` color. */
  readonly color?: number | undefined
}

/** Returns the points of each run of known values. A single point makes no line, and is left out. */
export function getSegments(values: Props['values'], max: number): (readonly [number, number])[][] {
  const segments: (readonly [number, number])[][] = [[]]
  values.forEach((value, index) => {
    if (value === null || !Number.isFinite(value)) {
      segments.push([])
      return
    }
    const x = (index / (values.length - 1)) * WIDTH
    const y = HEIGHT - Math.min(1, Math.max(0, value / max)) * HEIGHT
    segments.at(-1)?.push([Number(x.toFixed(1)), Number(y.toFixed(1))])
  })
  return segments.filter((segment) => segment.length > 1)
}

/** A trend without axes. Its bottom edge is zero. */
export function Sparkline({ values, label, max, color = 1 }: Props) {
  const top = max ?? Math.max(0, ...values.map((value) => value ?? 0)) * 1.25
  const segments = getSegments(values, top || 1)
  const toLine = (points: (typeof segments)[number]) => `M${points.join(' ')}`
  const toArea = (points: (typeof segments)[number]) => `${toLine(points)}V${HEIGHT}H${points[0]?.[0] ?? 0}Z`
  return (
    <svg
      className="sparkline"
      style={{ color: `var(--chart-${color})` }}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={segments.length > 0 ? label : `${label}: no data`}
    >
      <path className="sparkline-area" d={segments.map(toArea).join('')} />
      <path className="sparkline-line" d={segments.map(toLine).join('')} />
    </svg>
  )
}
