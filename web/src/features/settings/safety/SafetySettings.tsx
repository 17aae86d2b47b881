import { getPolicy } from './api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { formatTimestamp } from '../../../lib/format.ts'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { ApprovalKeyword } from './ApprovalKeyword.tsx'
import { PolicyLimitsForm } from './PolicyLimitsForm.tsx'
import { TargetRuleList } from './TargetRuleList.tsx'

/** The rules of the gate: administrators change them, operators see them. */
export default function SafetySettings() {
  const asked = useAnswer('policy', getPolicy)
  return (
    <>
      <section className="settings-block" aria-labelledby="keyword-title">
        <h2 id="keyword-title">Approval keyword</h2>
        <ApprovalKeyword />
      </section>
      <QueryBoundary subject="the rules" query={asked} lines={6}>
        {(view) => (
          <>
            <TargetRuleList
              list="protected"
              title="Protected"
              about="What stands here can be looked at and started, and never stopped, changed or removed: by nobody, with no approval. So it is with guests that have the tag jarvis-protected."
              view={view}
              onChanged={asked.reload}
            />
            <TargetRuleList
              list="twoPersons"
              title="Two persons"
              about="Whoever asks for something to be done to these may not approve it: another person must."
              view={view}
              onChanged={asked.reload}
            />
            <section className="settings-block" aria-labelledby="limits-title">
              <h2 id="limits-title">Limits</h2>
              <PolicyLimitsForm now={view.policy} onChanged={asked.reload} />
            </section>
            <p className="dim">
              {view.by === null || view.at === null
                ? 'Nobody has changed these rules yet; they are those of the configuration.'
                : `Last changed by ${view.by}, ${formatTimestamp(view.at)}.`}
            </p>
          </>
        )}
      </QueryBoundary>
    </>
  )
}
