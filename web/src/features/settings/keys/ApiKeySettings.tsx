import { useState } from 'react'
import { getApiKeys, deleteApiKey } from '../safety/api.ts'
import type { ApiKeyView, NewApiKey } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useClockStore } from '../../../lib/clockStore.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { describeApiKey, formatGrant } from './apiKeyDraft.ts'
import { CreateApiKeyForm } from './CreateApiKeyForm.tsx'

export default function ApiKeySettings() {
  const asked = useAnswer('keys', getApiKeys)
  const [fresh, setFresh] = useState<NewApiKey | null>(null)
  const [leaving, setLeaving] = useState<ApiKeyView | null>(null)
  const { busy, refusal, run, clear } = useOrder()
  return (
    <>
      <section className="settings-block">
        <p>
          A key is for a script, a home automation or an MCP client. It acts for whoever made it, never has
          more rights than they have, and approves nothing. It opens <code className="mono">/api/tools</code>{' '}
          and <code className="mono">/mcp</code>.
        </p>
        <QueryBoundary subject="API keys" query={asked}>
          {(list) =>
            list.length === 0 ? (
              <Notice title="No API keys" />
            ) : (
              <ul className="rows" aria-label="API keys">
                {list.map((key) => (
                  <Row key={key.id} of={key} onRevoke={() => setLeaving(key)} />
                ))}
              </ul>
            )
          }
        </QueryBoundary>
      </section>
      <section className="settings-block" aria-labelledby="new-key">
        <h2 id="new-key">A new one</h2>
        {fresh ? (
          <Secret of={fresh} onDone={() => setFresh(null)} />
        ) : (
          <CreateApiKeyForm
            onMade={(made) => {
              setFresh(made)
              asked.reload()
            }}
          />
        )}
      </section>
      {leaving && (
        <ConfirmDialog
          title={`Revoke ${leaving.name}?`}
          action="Revoke"
          busy={busy}
          onClose={() => {
            clear()
            setLeaving(null)
          }}
          onConfirm={() =>
            void run(() => deleteApiKey(leaving.id)).then((ok) => {
              if (!ok) {
                return
              }
              setLeaving(null)
              asked.reload()
            })
          }
        >
          <p>Whatever uses it is refused at once, and what it has asked for is withdrawn.</p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </>
  )
}

function Row({ of, onRevoke }: { of: ApiKeyView; onRevoke: () => void }) {
  const all = useClusterStore((clusters) => clusters.clusters)
  const minute = useClockStore(({ now }) => now - (now % 60_000))
  return (
    <li>
      <div className="row-main">
        <b>{of.name}</b>
        <span className="tag">{of.role}</span>
        <span className="tag">up to {of.ceiling.toUpperCase()}</span>
        <span className="row-about">{describeApiKey(of, minute)}</span>
        {of.grants.map((grant) => (
          <span key={JSON.stringify(grant)} className="row-about">
            {formatGrant(grant, (key) => all[key]?.header.name ?? key)}
          </span>
        ))}
      </div>
      <button type="button" className="btn btn-danger" onClick={onRevoke}>
        Revoke<span className="sr-only"> {of.name}</span>
      </button>
    </li>
  )
}

const Secret = ({ of: { key, secret }, onDone }: { of: NewApiKey; onDone: () => void }) => (
  <div className="form form-wide" role="status">
    <p>
      This is the key <b>{key.name}</b>. It is shown this once; the server keeps only its hash.
    </p>
    <CommandSnippet lines={[secret]} />
    <p className="entry-hint">
      It is sent as the header <code className="mono">Authorization: Bearer {secret.slice(0, 10)}…</code>
    </p>
    <div className="form-buttons">
      <button type="button" className="btn" onClick={onDone}>
        Done
      </button>
    </div>
  </div>
)
