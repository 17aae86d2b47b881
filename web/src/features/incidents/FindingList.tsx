import { useState } from 'react'
import { decideFinding, getFindings, runHealthCheck } from './api.ts'
import type { Finding, HealthScanReport } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatTimestamp, formatUsd } from '../../lib/format.ts'
import { ProposedFixButton } from './ProposedFixButton.tsx'
import { EvidenceList } from './EvidenceList.tsx'
import { targetHref } from './incidentDisplay.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { TitledDialog } from '../../components/TitledDialog.tsx'
import { Field } from '../../components/Field.tsx'
import { Form } from '../../components/Form.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'

/** What the rounds found that is not broken, but should not stay so. */
export function FindingList({ cluster }: { readonly cluster: string }) {
  const asked = useAnswer(`findings ${cluster}`, () => getFindings(cluster))
  useOnEvent(cluster, ['finding.', 'round.'], asked.reload)
  const may = useHasRole('operator')
  const { busy, refusal, run } = useOrder()
  const last = `${cluster} ${asked.value?.reports[0]?.at}`
  // The last report when a round was asked for: it is over when there is another.
  const [askedAfter, setAskedAfter] = useState<string | null>(null)
  const begin = async () => {
    await runHealthCheck()
    setAskedAfter(last)
  }
  return (
    <section className="panel detail-facts" aria-labelledby="incidents-findings">
      <div className="detail-title">
        <h2 id="incidents-findings">Found on rounds</h2>
        {may && (
          <button type="button" className="btn" disabled={busy} onClick={() => void run(begin)}>
            Make a round now
          </button>
        )}
      </div>
      <ErrorMessage error={refusal} />
      {askedAfter === last && <p role="status">The health check is running…</p>}
      <QueryBoundary subject="findings" query={asked}>
        {({ items, reports }) => {
          const open = items.filter(({ state }) => state !== 'dismissed')
          return (
            <>
              {reports.length === 0 && <p className="dim">No round was made yet.</p>}
              {reports.map((report) => (
                <Report key={report.cluster} report={report} />
              ))}
              <ul>
                {open.map((each) => (
                  <One key={each.id} cluster={cluster} finding={each} may={may} onDone={asked.reload} />
                ))}
              </ul>
            </>
          )
        }}
      </QueryBoundary>
    </section>
  )
}

const Report = ({ report: { at, words, model, costMicros } }: { readonly report: HealthScanReport }) => (
  <>
    <p>{words}</p>
    <p className="dim">
      The last round was made {formatTimestamp(at)}
      {model !== null && `, summed up by ${model}${costMicros > 0 ? ` for ${formatUsd(costMicros)}` : ''}`}.
    </p>
  </>
)

interface OneProps {
  readonly cluster: string
  readonly finding: Finding
  readonly may: boolean
  readonly onDone: () => void
}

function One({ cluster, finding, may, onDone }: OneProps) {
  const { id, summary, target, why, proposal, state, by } = finding
  const { busy, refusal, run, clear } = useOrder()
  const [dismissing, setDismissing] = useState(false)
  const decide = (to: 'accepted' | 'dismissed', reason: string | null) =>
    run(async () => {
      await decideFinding(id, to, reason)
      setDismissing(false)
      onDone()
    })
  return (
    <li className="matter">
      <p className="matter-line">
        <a href={targetHref(cluster, target)}>{summary}</a>
        {state === 'accepted' && <span className="matter-about">{by} sees to it</span>}
      </p>
      {why.length > 0 && (
        <details>
          <summary>What it rests on</summary>
          <EvidenceList all={why} />
        </details>
      )}
      {may && (
        <div className="handling">
          {proposal && <ProposedFixButton cluster={cluster} offer={proposal} />}
          {state === 'new' && (
            <button
              type="button"
              className="btn"
              disabled={busy}
              onClick={() => void decide('accepted', null)}
            >
              I see to it
            </button>
          )}
          <button type="button" className="btn btn-bare" disabled={busy} onClick={() => setDismissing(true)}>
            It is fine so
          </button>
          {!dismissing && <ErrorMessage error={refusal} />}
        </div>
      )}
      {dismissing && (
        <Dismiss
          busy={busy}
          refusal={refusal}
          onSend={(reason) => decide('dismissed', reason)}
          onClose={() => {
            clear()
            setDismissing(false)
          }}
        />
      )}
    </li>
  )
}

interface DismissProps {
  readonly busy: boolean
  readonly refusal: ReturnType<typeof useOrder>['refusal']
  readonly onSend: (reason: string) => unknown
  readonly onClose: () => void
}

function Dismiss({ busy, refusal, onSend, onClose }: DismissProps) {
  const [reason, setReason] = useState('')
  return (
    <TitledDialog title="Why is it fine so?" onClose={onClose}>
      <Form
        submitLabel="Dismiss"
        busy={busy}
        canSubmit={reason.trim() !== ''}
        error={refusal}
        onSubmit={() => onSend(reason)}
        onCancel={onClose}
      >
        <Field
          label="Reason"
          value={reason}
          maxLength={300}
          hint="It is remembered, so that later rounds leave it alone."
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
