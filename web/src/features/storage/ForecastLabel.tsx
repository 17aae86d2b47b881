import { Badge } from '../../components/Badge.tsx'
import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { describeForecast } from './storageText.ts'

export function ForecastLabel({ outlook }: { readonly outlook: StorageOutlook | undefined }) {
  const { text, tone } = describeForecast(outlook)
  return tone ? <Badge tone={tone}>{text}</Badge> : text
}
