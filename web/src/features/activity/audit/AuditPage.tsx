import { useInfiniteQuery, useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { AuditVerification } from '../../../contract/rest.gen.ts'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { saveTextFile } from '../../../lib/browser/saveFile.ts'
import { formatCount } from '../../../lib/format.ts'
import type { PageProps } from '../../../lib/routing/pageProps.ts'
import { useClusterKey } from '../../clusters/store.ts'
import { ActivityPage } from '../ActivityPage.tsx'
import { AuditCall } from './AuditCall.tsx'
import { AuditTable } from './AuditTable.tsx'
import { AuditToolbar } from './AuditToolbar.tsx'
import { exportAudit, getAuditActions, verifyAudit } from './api.ts'
import { EMPTY_AUDIT_FILTER, isExportTruncated, toAuditFilter } from './auditFilter.ts'

export default function AuditPage({ params: { call } }: PageProps) {
  // The audit log covers all clusters. The other tabs return to the selected one.
  const cluster = useClusterKey() ?? ''
  return call ? <CallEntries cluster={cluster} call={call} /> : <AuditLog cluster={cluster} />
}

function CallEntries({ cluster, call }: { readonly cluster: string; readonly call: string }) {
  return (
    <ActivityPage cluster={cluster} tab="Audit">
      <Panel title="Call details" link={{ label: 'View the full audit log', to: '/audit' }}>
        <AuditCall call={call} />
      </Panel>
    </ActivityPage>
  )
}

function AuditLog({ cluster }: { readonly cluster: string }) {
  const [values, setValues] = useState(EMPTY_AUDIT_FILTER)
  const [includeReads, setIncludeReads] = useState(false)
  const filter = toAuditFilter(useDebouncedValue(values))
  const log = useInfiniteQuery({
    queryKey: ['audit', '', filter, includeReads],
    queryFn: ({ pageParam }) => getAuditActions(filter, includeReads, pageParam),
    initialPageParam: null as number | null,
    getNextPageParam: (page) => page.next,
    staleTime: 0,
  })
  const verification = useMutation({ mutationFn: () => verifyAudit() })
  const download = useMutation({
    mutationFn: async () => {
      const lines = await exportAudit(toAuditFilter(values))
      saveTextFile('jarvis-audit.jsonl', lines, 'application/x-ndjson')
      return { isTruncated: isExportTruncated(lines) }
    },
  })
  const actions = (
    <>
      <button type="button" className="btn" disabled={log.isFetching} onClick={() => void log.refetch()}>
        Refresh
      </button>
      <button
        type="button"
        className="btn"
        disabled={verification.isPending}
        onClick={() => verification.mutate()}
      >
        {verification.isPending ? 'Verifying…' : 'Verify integrity'}
      </button>
      <button type="button" className="btn" disabled={download.isPending} onClick={() => download.mutate()}>
        {download.isPending ? 'Exporting…' : 'Export filtered results'}
      </button>
    </>
  )
  const isFiltered = Object.values(filter).some(Boolean)
  return (
    <ActivityPage cluster={cluster} tab="Audit" actions={actions}>
      <ErrorMessage error={verification.error} />
      <ErrorMessage error={download.error} />
      {verification.data && <VerificationResult result={verification.data} />}
      {download.data?.isTruncated && (
        <p role="status">
          The file holds the newest 100,000 matching entries. Select earlier dates to export the rest.
        </p>
      )}
      <AuditToolbar values={values} onChange={setValues}>
        <Checkbox label="Show read-only calls" checked={includeReads} onChange={setIncludeReads} />
      </AuditToolbar>
      <QueryBoundary subject="the audit log" query={log} lines={8}>
        {({ pages }) => (
          <AuditTable
            pages={pages}
            empty={
              isFiltered ? (
                'No results'
              ) : (
                <EmptyState title="No audit entries">
                  Every action appears here with its requester, approval and result.
                </EmptyState>
              )
            }
          />
        )}
      </QueryBoundary>
      {log.hasNextPage && (
        <div className="inline">
          <button
            type="button"
            className="btn"
            disabled={log.isFetching}
            onClick={() => void log.fetchNextPage()}
          >
            {log.isFetchingNextPage ? 'Loading…' : 'Load older entries'}
          </button>
        </div>
      )}
    </ActivityPage>
  )
}

function VerificationResult({ result }: { readonly result: AuditVerification }) {
  const { whole: isIntact, rows, firstBad, why: reason, removed } = result
  const position = firstBad === null ? '' : ` from entry ${firstBad}`
  return (
    <p role="status">
      <StatusIcon shape={isIntact ? 'disc' : 'cross'} tone={isIntact ? 'good' : 'bad'} />{' '}
      {isIntact
        ? `The audit log is intact: ${formatCount(rows, 'entry')} verified.`
        : `The audit log is damaged${position}: ${reason ?? 'the hash chain is broken'}.`}
      {removed > 0 && ` The details of ${formatCount(removed, 'entry')} were deleted intentionally.`}
    </p>
  )
}
