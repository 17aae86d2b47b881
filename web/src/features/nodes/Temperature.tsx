import { Badge } from '../../components/status/Badge.tsx'
import { formatCelsius } from '../../lib/format.ts'

const WARNING_CELSIUS = 75
const CRITICAL_CELSIUS = 85

export function Temperature({ celsius }: { readonly celsius: number | null }) {
  const text = formatCelsius(celsius)
  if (celsius === null || celsius < WARNING_CELSIUS) {
    return text
  }
  return celsius < CRITICAL_CELSIUS ? (
    <Badge tone="warn">{text}, high</Badge>
  ) : (
    <Badge tone="bad">{text}, critical</Badge>
  )
}
