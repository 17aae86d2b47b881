import { Badge } from '../../components/status/Badge.tsx'
import { formatCount } from '../../lib/format.ts'

export function UpdateCount({ total, security }: { readonly total: number; readonly security: number }) {
  if (total === 0) {
    return <Badge tone="ok">Up to date</Badge>
  }
  return (
    <span className="inline">
      <span>{formatCount(total, 'package')}</span>
      {security > 0 && <Badge tone="warn">{security} security</Badge>}
    </span>
  )
}
