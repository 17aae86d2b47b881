import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { ToolView } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { fuzzySearch } from '../../lib/fuzzy.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { TierBadge, tierMeanings } from '../actions/TierBadge.tsx'
import { useTools } from '../actions/useTools.ts'
import { hasRole, useSessionStore } from '../auth/store.ts'
import { getShownTier } from './shownTier.ts'
import { ToolDetail } from './ToolDetail.tsx'

const breadcrumb = [{ label: 'Settings', to: '/settings' }]
const tierOptions = [['', 'All tiers'] as const, ...Object.entries(tierMeanings)]

const columns: readonly Column<ToolView>[] = [
  {
    id: 'name',
    header: 'Tool',
    value: ({ name }) => formatToolName(name),
    cell: ({ name }) => (
      <Link className="link" to={buildPath('tools', name)}>
        {formatToolName(name)}
      </Link>
    ),
    rowHeader: true,
    width: 200,
  },
  {
    id: 'tier',
    header: 'Tier',
    value: (tool) => tierMeanings[getShownTier(tool)],
    cell: (tool) => <TierBadge tier={getShownTier(tool)} />,
    width: 160,
  },
  {
    id: 'description',
    header: 'Description',
    cell: ({ description }) => description,
    wrap: true,
    hideBelow: 'sm',
  },
]

/** The developer page that lists the tools that the user can use, and runs them with a generated form. */
export default function ToolsPage({ params }: PageProps) {
  const query = useTools()
  const role = useSessionStore((session) => session.role)
  const tool = query.data?.find(({ name }) => name === params.tool)
  if (tool) {
    return <ToolDetail key={tool.name} tool={tool} />
  }
  return (
    <Page
      title="Tools"
      breadcrumb={breadcrumb}
      description="For developers: the tools that the dashboard, the assistant, the API and MCP clients call."
    >
      <QueryBoundary subject="tools" query={query} lines={8}>
        {(tools) =>
          params.tool ? (
            <EmptyState
              title="Tool not found"
              action={
                <Link className="btn" to={buildPath('tools')}>
                  Show all tools
                </Link>
              }
            >
              This server has no tool “{params.tool}”.
            </EmptyState>
          ) : (
            <ToolTable
              tools={tools.filter(({ connected, minRole }) => connected && hasRole(role, minRole))}
            />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function ToolTable({ tools }: { readonly tools: readonly ToolView[] }) {
  const [search, setSearch] = useState('')
  const [tier, setTier] = useState('')
  const rows = useMemo(
    () =>
      fuzzySearch(
        tools.filter((tool) => tier === '' || getShownTier(tool) === tier),
        search,
        tools.length,
        ({ name, description }) => [
          `${formatToolName(name).toLowerCase()} ${name.replaceAll('_', ' ')}`,
          description.toLowerCase(),
        ],
      ),
    [tools, search, tier],
  )
  return (
    <DataTable
      label="Tools"
      rows={rows}
      columns={columns}
      getRowId={({ name }) => name}
      toolbar={
        <>
          <input
            className="field"
            type="search"
            aria-label="Search tools"
            placeholder="Search tools"
            value={search}
            onChange={(event) => setSearch(event.target.value)}
          />
          <Select label="Tier" hideLabel value={tier} options={tierOptions} onChange={setTier} />
        </>
      }
      toolbarEnd={
        <span className="dim" role="status">
          {formatCount(rows.length, 'tool')}
        </span>
      }
    />
  )
}
