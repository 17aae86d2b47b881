import { Badge } from '../../components/status/Badge.tsx'
import type { ServiceCheckStatus } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

const TONES = { passing: 'ok', failing: 'bad', unknown: 'warn' } as const

export const CheckStatusBadge = ({ status }: { readonly status: ServiceCheckStatus }) => (
  <Badge tone={TONES[status]}>{capitalize(status)}</Badge>
)
