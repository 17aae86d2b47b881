/** A small line chart with a fixed range of 0 to 1. Null values are drawn as gaps. */
export function Sparkline({
  values,
  slots,
  label,
}: {
  values: readonly (number | null)[]
  slots: number
  label: string
}) {
  const width = 100
  const height = 24
  const firstSlot = Math.max(0, slots - values.length)
  let drawing = false
  const line = values
    .map((value, i) => {
      if (value === null) {
        drawing = false
        return ''
      }
      const x = ((firstSlot + i) / (slots - 1)) * width
      const y = height - 1 - Math.min(1, Math.max(0, value)) * (height - 2)
      const command = drawing ? 'L' : 'M'
      drawing = true
      return `${command}${x.toFixed(1)} ${y.toFixed(1)}`
    })
    .join('')
  return (
    <svg
      className="sparkline"
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      <title>{label}</title>
      <path
        d={line}
        fill="none"
        stroke="var(--accent)"
        strokeWidth="1.4"
        strokeLinejoin="round"
        strokeLinecap="round"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  )
}
