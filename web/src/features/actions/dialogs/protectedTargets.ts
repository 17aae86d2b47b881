import { useQuery } from '@tanstack/react-query'
import type { ProtectedResource } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import { useHasRole } from '../../auth/store.ts'
import type { FormModel } from '../form/FormModel.ts'

export const includeField = (id: string) => `include ${id}`

/** The argument `include_protected`. */
export function getIncluded(
  form: FormModel,
  targets: readonly ProtectedResource[],
): readonly string[] | undefined {
  const ids = targets.map(({ id }) => id).filter((id) => form.flag(includeField(id)))
  return ids.length > 0 ? ids : undefined
}

/** The running protected targets on these nodes, if the user may include them. */
export function useProtectedTargets(cluster: string, nodes: readonly string[]): readonly ProtectedResource[] {
  const isAdmin = useHasRole('admin')
  const { data = [] } = useQuery({
    queryKey: ['protectedTargets', cluster],
    queryFn: () => api.get('/api/power/protected', { query: { cluster } }),
    enabled: isAdmin && nodes.length > 0,
    staleTime: 0,
  })
  return data.filter(({ node, isRunning }) => isRunning && nodes.includes(node))
}
