import { useMemo, useState } from 'react'
import { getTools as askTools } from '../actions/api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { Tier } from '../../contract/hubs.gen.ts'
import type { ToolView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { fuzzySearch } from '../../lib/fuzzy.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { formatToolName } from './formatTool.ts'
import { TierBadge } from '../actions/TierBadge.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { Notice } from '../../components/Notice.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { ToolDetail } from './ToolDetail.tsx'
import './tools.css'

const tiers: readonly Tier[] = ['green', 'yellow', 'red', 'orange', 'black']

/** Everything that this server can do, how dangerous each is, and what it takes. */
export default function ToolsPage({ params }: PageProps) {
  const asked = useAnswer('tools', askTools)
  useDocumentTitle(params.tool && formatToolName(params.tool), 'Tools')
  return (
    <div className="tools">
      <QueryBoundary subject="the tools" query={asked} lines={8}>
        {(all) => {
          const tool = all.find(({ name }) => name === params.tool)
          if (tool) {
            return <ToolDetail key={tool.name} tool={tool} />
          }
          if (params.tool) {
            return (
              <NotFound subject="tool" href="/tools" linkLabel="all tools">
                <p>This server has no tool “{params.tool}”.</p>
              </NotFound>
            )
          }
          return <List all={all} />
        }}
      </QueryBoundary>
    </div>
  )
}

function List({ all }: { all: readonly ToolView[] }) {
  const [query, setQuery] = useState('')
  const [tier, setTier] = useState<Tier | ''>('')
  const found = useMemo(
    () =>
      fuzzySearch(
        all.filter((tool) => tier === '' || tool.tier === tier),
        query,
        all.length,
        ({ name, description }) => [name.replaceAll('_', ' '), description.toLowerCase()],
      ),
    [all, query, tier],
  )
  return (
    <>
      <h1>Tools</h1>
      <search className="tools-seek">
        <input
          className="field"
          type="search"
          aria-label="Search tools"
          placeholder="Name or what it does"
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <select
          className="field row-choice"
          aria-label="Tier"
          value={tier}
          onChange={(event) => setTier(event.target.value as Tier | '')}
        >
          <option value="">Any tier</option>
          {tiers.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
        <span className="dim" role="status">
          {found.length} of {all.length}
        </span>
      </search>
      {found.length === 0 ? (
        <Notice title="No tool fits" />
      ) : (
        <ul className="tools-list" aria-label="Tools">
          {found.map(({ name, tier: of, description }) => (
            <li key={name}>
              <a href={buildPath('tools', name)}>{formatToolName(name)}</a> <TierBadge tier={of} />
              <p>{description}</p>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}
