import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import type { ToolView } from '../../contract/rest.gen.ts'
import { formatDuration } from '../../lib/format.ts'
import { ActionError } from '../actions/ActionError.tsx'
import { executeToolCall, planToolCall } from '../actions/api.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { runTool } from '../actions/runs/runTool.ts'
import { TierBadge } from '../actions/TierBadge.tsx'
import { useHasRole } from '../auth/store.ts'
import { SchemaFields } from './SchemaFields.tsx'
import { asSchema, type FormValues, type JsonSchema, toToolArguments } from './schema.ts'
import { getShownTier } from './shownTier.ts'
import './tools.css'

const breadcrumb = [
  { label: 'Settings', to: '/settings' },
  { label: 'Tools', to: '/tools' },
]

const yesOrNo = (value: boolean) => (value ? 'Yes' : 'No')

function formatReadBack({ readBack }: ToolView): string {
  switch (readBack?.kind) {
    case 'readBack':
      return `Reads ${readBack.description}`
    case 'noReadBack':
      return `Cannot be verified: ${readBack.description}`
    default:
      return 'Not needed'
  }
}

/** A tool's properties and schema, and a form generated from the schema. */
export function ToolDetail({ tool }: { readonly tool: ToolView }) {
  const isOperator = useHasRole('operator')
  return (
    <Page
      title={formatToolName(tool.name)}
      status={<TierBadge tier={getShownTier(tool)} />}
      description={tool.description}
      breadcrumb={breadcrumb}
    >
      <div className="panel-grid">
        {isOperator || tool.tier === 'green' ? (
          <ToolForm tool={tool} />
        ) : (
          <p className="dim">Your role can run only read-only tools.</p>
        )}
        <Panel title="Properties">
          <DescriptionList
            rows={[
              ['Name', tool.name],
              ['Takes a safety snapshot', yesOrNo(tool.snapshotFirst)],
              ['Supports dry run', yesOrNo(tool.hasPlan)],
              ['Verification', formatReadBack(tool)],
              ['Timeout', formatDuration(tool.timeoutSeconds)],
            ]}
          />
          <details className="tool-schema">
            <summary>JSON schema</summary>
            <pre>{JSON.stringify(tool.schema, null, 2)}</pre>
          </details>
        </Panel>
      </div>
    </Page>
  )
}

/** The query string fills in the form, but never submits it. */
function readQueryString(schema: JsonSchema): FormValues {
  return Object.fromEntries(
    [...new URLSearchParams(location.search)].flatMap(([name, value]) => {
      const property = schema.properties?.[name]
      if (!property || property.type === 'object' || name === 'password') {
        return []
      }
      return [[name, property.type === 'boolean' ? value === 'true' : value]]
    }),
  )
}

function ToolForm({ tool }: { readonly tool: ToolView }) {
  const schema = asSchema(tool.schema)
  const [values, setValues] = useState(() => readQueryString(schema))
  const request = { title: formatToolName(tool.name), tool: tool.name, args: toToolArguments(schema, values) }
  const call = useMutation({
    mutationFn: (mode: 'dryRun' | 'read') =>
      mode === 'dryRun'
        ? planToolCall(request)
        : executeToolCall(request, { confirmed: false, planDigest: null }),
  })
  const response = call.data
  const dryRunButton = (
    <button
      type="button"
      className="btn"
      disabled={call.isPending}
      onClick={(event) => event.currentTarget.form?.reportValidity() && call.mutate('dryRun')}
    >
      Dry run
    </button>
  )
  return (
    <Panel title="Arguments">
      <Form
        submitLabel="Run tool"
        busyLabel="Running…"
        busy={call.isPending}
        canSubmit={tool.tier !== 'black'}
        onSubmit={() => (tool.tier === 'green' ? call.mutate('read') : void runTool(request))}
        extraActions={tool.hasPlan && dryRunButton}
      >
        <SchemaFields schema={schema} values={values} onChange={setValues} />
        <ActionError error={call.error} />
      </Form>
      {response && (
        <div className="tool-result" role="status">
          <p className="dim">
            {[response.outcome, response.verdict, response.why].filter(Boolean).join(' · ')}
          </p>
          {response.plan ? (
            <PlanDetails plan={response.plan} />
          ) : (
            <pre>{JSON.stringify(response.result, null, 2)}</pre>
          )}
        </div>
      )}
    </Panel>
  )
}
