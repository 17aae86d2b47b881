import { useQuery, useQueryClient } from '@tanstack/react-query'
import { ConnectionPanel } from '../../components/ConnectionPanel.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { removeWebSearch, testWebSearch, webSearchQuery } from './api.ts'
import { ENGINE_NAMES, SearchEngineForm } from './SearchEngineForm.tsx'

export default function WebSearchSettings() {
  const client = useQueryClient()
  const query = useQuery(webSearchQuery)
  const refresh = () => {
    void query.refetch()
    // The list of tools says whether web search is connected.
    void client.invalidateQueries({ queryKey: ['tools'] })
  }
  return (
    <QueryBoundary subject="the web search settings" query={query}>
      {(view) => (
        <ConnectionPanel
          title="Search engine"
          connection={
            view.current && {
              ...view.current,
              name: ENGINE_NAMES[view.current.engine],
              facts: [view.current.address],
            }
          }
          emptyTitle="Web search is off"
          purpose="With a search engine, the assistant can look up error messages and release notes."
          connectLabel="Connect search engine"
          removalText="The assistant can no longer search the web, and a saved API key is deleted."
          test={testWebSearch}
          version={view.version}
          remove={removeWebSearch}
          renderForm={(onDone, onCancel) => (
            <SearchEngineForm view={view} onDone={onDone} onCancel={onCancel} />
          )}
          onChange={refresh}
        >
          <ErrorMessage error={view.error} />
        </ConnectionPanel>
      )}
    </QueryBoundary>
  )
}
