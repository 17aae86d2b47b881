import { useQuery } from '@tanstack/react-query'
import { api } from '../../../lib/api/request.ts'
import { formatCount } from '../../../lib/format.ts'
import type { ResourceAction } from '../store.ts'

/** The action that migrates a node's evacuated guests back, or none while no guest is away. */
export function useReturnGuestsAction(
  cluster: string,
  node: string,
  enabled: boolean,
): readonly ResourceAction[] {
  const { data } = useQuery({
    queryKey: ['evacuated-guests', cluster, node],
    queryFn: () =>
      api.get('/api/clusters/{key}/nodes/{node}/evacuated-guests', { path: { key: cluster, node } }),
    enabled,
    retry: false,
  })
  const count = data?.vmids.length ?? 0
  if (count === 0) {
    return []
  }
  const label = `Migrate ${formatCount(count, 'guest')} back`
  return [
    { label, title: `${label} to ${node}`, tool: 'return_guests', args: { node, cluster }, danger: false },
  ]
}
