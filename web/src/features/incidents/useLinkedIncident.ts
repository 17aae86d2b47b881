import { useQuery } from '@tanstack/react-query'
import type { Incident } from '../../contract/rest.gen.ts'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import { getIncidents } from './api.ts'

/**
 * The incident of the alert in `?alert=`. The first notification is sent before the incident exists, so it links to the
 * alert, and it may be opened after the incident was resolved.
 */
export function useLinkedIncident(
  cluster: string,
  open: readonly Incident[] | undefined,
): Incident | undefined {
  const [{ alert }] = useQueryParams()
  const isLinked = ({ alerts }: Incident) => alert !== undefined && alerts.includes(alert)
  const linkedOpen = open?.find(isLinked)
  const resolved = useQuery({
    queryKey: ['incidents', cluster, 'linked', alert],
    queryFn: () => getIncidents(cluster, 'resolved'),
    enabled: alert !== undefined && open !== undefined && linkedOpen === undefined,
    staleTime: 0,
  })
  return linkedOpen ?? resolved.data?.items.find(isLinked)
}
