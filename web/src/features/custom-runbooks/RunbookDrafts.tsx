import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { formatToolName } from '../actions/formatTool.ts'
import { useLiveQuery } from '../events/useLiveQuery.ts'
import { getRunbookDrafts } from './api.ts'
import { RunbookEditorDialog } from './RunbookEditorDialog.tsx'

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Null for the recently resolved incidents. */
  readonly incident: string | null
}

/** Offers to turn manual fixes into runbooks. For administrators only. */
export function RunbookDrafts({ cluster, incident }: Props) {
  const [yaml, setYaml] = useState<string | null>(null)
  const query = useLiveQuery({
    queryKey: ['runbookDrafts', cluster, incident],
    queryFn: () => getRunbookDrafts(incident),
    cluster,
    refreshOn: ['incident.resolved'],
  })
  const drafts = (query.data ?? []).filter((draft) => cluster === '' || draft.cluster === cluster)
  return (
    <>
      {(drafts.length > 0 || query.isError) && (
        <Panel title="Automate a manual fix">
          <ErrorMessage error={query.error} />
          <ul className="stack">
            {drafts.map((draft) => (
              <li key={draft.incident} className="inline">
                <p className="grow">
                  {draft.summary} Fixed with{' '}
                  {draft.tools.map((tool) => `“${formatToolName(tool)}”`).join(', then ')}.
                </p>
                <button type="button" className="btn" onClick={() => setYaml(draft.yaml)}>
                  Review draft runbook… <span className="sr-only">{draft.summary}</span>
                </button>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      {yaml !== null && <RunbookEditorDialog name={null} initialYaml={yaml} onClose={() => setYaml(null)} />}
    </>
  )
}
