import { useQuery } from '@tanstack/react-query'
import { SearchInput } from '../../../components/forms/SearchInput.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Toolbar } from '../../../components/layout/Toolbar.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { useBufferedQueryParams } from '../../../hooks/useBufferedQueryParams.ts'
import { useDebouncedValue } from '../../../hooks/useDebouncedValue.ts'
import { formatCount } from '../../../lib/format.ts'
import { getResourceStatus } from '../../clusters/resources/resourceStatus.ts'
import { getToolRows, type ServiceInfo } from '../api.ts'
import type { NodeTabProps } from '../tabs/tabProps.ts'
import { LogLines } from './LogLines.tsx'
import { type Journal, useJournal } from './useJournal.ts'
import './logs.css'

const MAX_DEPTH = 50_000
const SEARCH_DELAY_MS = 400

const priorities = [
  ['', 'All priorities'],
  ['warning', 'Warnings and errors'],
  ['error', 'Errors'],
] as const

export function LogsTab({ cluster, node }: NodeTabProps) {
  if (getResourceStatus(node) !== 'online') {
    return <EmptyState title="Cannot load the logs">{node.name} is not online.</EmptyState>
  }
  return <Logs cluster={cluster} node={node.name} />
}

/** The services that Proxmox lists. The URL can name any other unit. */
function useUnitOptions(cluster: string, node: string, selected: string) {
  const services = useQuery({
    queryKey: ['toolRows', cluster, 'get_services', { cluster, node }],
    queryFn: () => getToolRows<ServiceInfo>('get_services', { cluster, node }),
  })
  const installed = services.data?.items.filter(({ unitState }) => unitState !== 'not-found') ?? []
  const units = new Set(['kernel', selected, ...installed.map(({ name }) => name)].filter(Boolean))
  return [['', 'All units'] as const, ...[...units].sort().map((unit) => [unit, unit] as const)]
}

function Logs({ cluster, node }: { readonly cluster: string; readonly node: string }) {
  const [params, setParams] = useBufferedQueryParams()
  const { q = '', unit = '' } = params
  const priority = priorities.find(([value]) => value === params.priority)?.[0] ?? ''
  const search = useDebouncedValue(q.trim(), SEARCH_DELAY_MS)
  const follow = params.follow === 'on'
  const depth = params.older === 'on' ? MAX_DEPTH : undefined
  const query = useJournal(cluster, node, { search, unit, priority, depth }, follow)
  const units = useUnitOptions(cluster, node, unit)
  const isSearch = search !== '' || priority !== '' || unit === 'kernel'
  return (
    <div className="stack">
      <Toolbar
        label="Log filters"
        end={
          <>
            <Switch
              label="Follow"
              checked={follow}
              onChange={(on) => setParams({ follow: on ? 'on' : '' })}
            />
            <button type="button" className="btn" disabled={follow} onClick={() => void query.refetch()}>
              Refresh
            </button>
          </>
        }
      >
        <SearchInput
          label="Search logs"
          placeholder="Search logs"
          value={q}
          onChange={(q) => setParams({ q })}
        />
        <Select
          hideLabel
          label="Unit"
          value={unit}
          options={units}
          onChange={(unit) => setParams({ unit })}
        />
        <Select
          hideLabel
          label="Priority"
          value={priority}
          options={priorities}
          onChange={(priority) => setParams({ priority })}
        />
      </Toolbar>
      <QueryBoundary query={query} subject="the logs" lines={12}>
        {(journal) => (
          <>
            <p className="inline dim">
              <span>{describeCoverage(journal, isSearch)}</span>
              {isSearch && journal.hasOlder && depth === undefined && (
                <button type="button" className="btn btn-small" onClick={() => setParams({ older: 'on' })}>
                  Search the last {formatCount(MAX_DEPTH, 'line')}
                </button>
              )}
            </p>
            {journal.lines.length === 0 ? (
              <EmptyState title={isSearch ? 'No results' : 'No log lines'} />
            ) : (
              <LogLines key={`${search} ${unit} ${priority}`} lines={journal.lines} search={search} />
            )}
            <p className="dim">
              Times are in the node’s time zone.{' '}
              {priority === '' || journal.priorityEstimated
                ? 'Errors and warnings are estimated from the text.'
                : 'The node filtered by priority; the labels are estimated from the text.'}
              {journal.priorityEstimated && ' Proxmox VE filters by the real priority from version 9.2.4.'}
            </p>
          </>
        )}
      </QueryBoundary>
    </div>
  )
}

function describeCoverage({ lines, searched, hasOlder, since }: Journal, isSearch: boolean): string {
  const period = since ? ' of the last 7 days' : ''
  const older = hasOlder ? ' Older lines are not included.' : ''
  return isSearch
    ? `${formatCount(lines.length, 'match', 'matches')} in ${formatCount(searched, 'line')}${period}.${older}`
    : `${formatCount(lines.length, 'line')}${period}, newest last.${older}`
}
