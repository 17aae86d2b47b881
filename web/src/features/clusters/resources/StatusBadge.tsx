import { Badge } from '../../../components/status/Badge.tsx'
import { capitalize } from '../../../lib/format.ts'
import { getStatusRowTone } from './resourceStatus.ts'

/** The status of a node or storage. */
export function StatusBadge({ status }: { readonly status: string }) {
  return <Badge tone={getStatusRowTone(status) ?? 'ok'}>{capitalize(status)}</Badge>
}
