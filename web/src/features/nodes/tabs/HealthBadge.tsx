import { Badge } from '../../../components/status/Badge.tsx'
import type { Health } from './health.ts'

export function HealthBadge({ health }: { readonly health: Health }) {
  return <Badge tone={health.tone}>{health.label}</Badge>
}
