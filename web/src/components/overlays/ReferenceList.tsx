import { useQuery } from '@tanstack/react-query'
import { api } from '../../lib/api/request.ts'
import { ErrorMessage } from '../status/ErrorMessage.tsx'
import { RemovalList } from './RemovalList.tsx'

/** An object that settings can refer to. Its ID is the key or name that they use. */
export interface ReferenceTarget {
  readonly kind: 'channel' | 'cluster' | 'ups' | 'backupServer' | 'model' | 'user'
  readonly id: string | readonly string[]
}

export const useReferences = (target: ReferenceTarget | undefined) =>
  useQuery({
    queryKey: ['references', target?.kind, target?.id],
    queryFn: () =>
      target ? api.get('/api/references', { query: { kind: target.kind, id: [target.id].flat() } }) : [],
    enabled: target !== undefined,
    gcTime: 0,
  })

/** Shows what a removal does to the settings that refer to its object. */
export function ReferenceList({ query }: { readonly query: ReturnType<typeof useReferences> }) {
  const items = query.data?.map(({ setting, effect }) => `${setting}: ${effect}`) ?? []
  return (
    <>
      <ErrorMessage error={query.error && 'Cannot check which settings are affected.'} />
      {items.length > 0 && <RemovalList title="Affected settings" items={items} />}
    </>
  )
}
