import { Badge } from '../../components/status/Badge.tsx'
import type { StorageOutlook } from '../../contract/rest.gen.ts'
import { describeForecast } from './storageText.ts'

interface Props {
  readonly outlook: Pick<StorageOutlook, 'trend' | 'daysUntilFull'> | undefined
}

export function ForecastLabel({ outlook }: Props) {
  const { text, tone } = describeForecast(outlook)
  return tone ? <Badge tone={tone}>{text}</Badge> : text
}
