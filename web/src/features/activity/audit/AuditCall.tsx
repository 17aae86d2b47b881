import { useQuery } from '@tanstack/react-query'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { AuditEntries } from './AuditEntries.tsx'
import { getAuditEntriesForCall } from './api.ts'

/** Loads and shows the stored entries of one call. */
export function AuditCall({ call }: { readonly call: string }) {
  const entries = useQuery({
    queryKey: ['auditCall', '', call],
    queryFn: () => getAuditEntriesForCall(call),
    staleTime: 0,
  })
  return (
    <QueryBoundary subject="the call" query={entries}>
      {({ items }) =>
        items.length > 0 ? <AuditEntries entries={items} /> : <EmptyState title="Call not found" />
      }
    </QueryBoundary>
  )
}
