import { useState } from 'react'
import { executeToolCall, planToolCall } from '../actions/api.ts'
import type { ToolCallResponse, ToolView } from '../../contract/rest.gen.ts'
import { runTool } from '../actions/runTool.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatDuration } from '../../lib/format.ts'
import { randomId } from '../../lib/randomId.ts'
import { toToolArguments, asSchema, type FormValues, type JsonSchema } from './schema.ts'
import { formatToolName } from './formatTool.ts'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { SchemaFields } from './SchemaFields.tsx'
import { TierBadge } from '../actions/TierBadge.tsx'
import { ActionError } from '../actions/ActionError.tsx'
import { useHasRole } from '../auth/store.ts'
import { DescriptionList } from '../../components/DescriptionList.tsx'
import '../actions/actions.css'

/** One tool: what it is, what it takes, and a form to try it with. */
export function ToolDetail({ tool }: { tool: ToolView }) {
  const acts = useHasRole('operator')
  return (
    <article className="tool">
      <a className="detail-link" href="/tools">
        All tools
      </a>
      <h1>
        {formatToolName(tool.name)} <TierBadge tier={tool.tier} />
      </h1>
      <p>{tool.description}</p>
      <section className="panel tool-part">
        <h2>Facts</h2>
        <DescriptionList
          rows={[
            ['Name', tool.name],
            ['May be raised by what it is given', tool.canBeRaised ? 'yes' : 'no'],
            ['Brings text from outside', tool.readsOutsideText ? 'yes' : 'no'],
            ['Takes a snapshot first', tool.snapshotFirst ? 'yes' : 'no'],
            ['Shows a plan', tool.hasPlan ? 'yes' : 'no'],
            ['Longest run', formatDuration(tool.timeoutSeconds)],
          ]}
        />
        <details className="tool-schema">
          <summary>Its schema</summary>
          <pre>{JSON.stringify(tool.schema, null, 2)}</pre>
        </details>
      </section>
      {acts || tool.tier === 'green' ? (
        <Try tool={tool} />
      ) : (
        <p className="tool-soft">Your account may only use tools that read.</p>
      )}
    </article>
  )
}

/** What the address says already; it fills the form in, and does nothing. */
const given = (schema: JsonSchema): FormValues =>
  Object.fromEntries(
    [...new URLSearchParams(location.search)].flatMap(([name, value]) => {
      const type = schema.properties?.[name]?.type
      if (!schema.properties?.[name] || type === 'object') {
        return []
      }
      return [[name, type === 'boolean' ? value === 'true' : value]]
    }),
  )

function Try({ tool }: { tool: ToolView }) {
  const schema = asSchema(tool.schema)
  const [draft, setDraft] = useState<FormValues>(() => given(schema))
  const [answer, setAnswer] = useState<ToolCallResponse | null>(null)
  const { busy, refusal, run } = useOrder()
  const reads = tool.tier === 'green'
  const args = () => toToolArguments(schema, draft)
  const call = (ask: () => Promise<ToolCallResponse>) => {
    setAnswer(null)
    void run(async () => setAnswer(await ask()))
  }
  const dry = () => call(() => planToolCall({ tool: tool.name, args: args() }))
  const go = () => {
    if (reads) {
      return call(() =>
        executeToolCall({ tool: tool.name, args: args() }, { confirmed: false, seen: null, idempotencyKey: randomId() }),
      )
    }
    void runTool({ title: formatToolName(tool.name), tool: tool.name, args: args() })
  }
  return (
    <section className="panel tool-part">
      <h2>Try it</h2>
      <form
        className="form"
        onSubmit={(event) => {
          event.preventDefault()
          go()
        }}
      >
        <SchemaFields schema={schema} draft={draft} onDraft={setDraft} />
        <ActionError refusal={refusal} />
        <div className="form-buttons">
          <button type="submit" className="btn btn-strong" disabled={busy || tool.tier === 'black'}>
            {busy ? 'Working…' : reads ? 'Run' : 'Go on'}
          </button>
          {tool.hasPlan && (
            <button
              type="button"
              className="btn"
              disabled={busy}
              onClick={(event) => event.currentTarget.form?.reportValidity() && dry()}
            >
              Dry run
            </button>
          )}
        </div>
      </form>
      {answer && (
        <div className="tool-answer" role="status">
          <p className="tool-soft">
            {answer.outcome} · {answer.verdict}
            {answer.why && ` · ${answer.why}`}
          </p>
          {answer.plan ? (
            <PlanDetails plan={answer.plan} />
          ) : (
            <pre>{JSON.stringify(answer.result, null, 2)}</pre>
          )}
        </div>
      )}
    </section>
  )
}
