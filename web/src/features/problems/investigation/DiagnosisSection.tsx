import type { DiagnosisResult, DiagnosisSource } from '../../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../../lib/format.ts'

function describeSource({ name, from, until, note }: DiagnosisSource): string {
  if (note) {
    return `${name} (${note})`
  }
  return from && until ? `${name} (${formatTimestamp(from)} to ${formatTimestamp(until)})` : name
}

/** The result of the measurements and rules, which need no model. */
export function DiagnosisSection({ diagnosis }: { readonly diagnosis: DiagnosisResult }) {
  const { summary, nextStep, evidence, checked, recentActions, unusual, changes, measurements } = diagnosis
  const read = checked.filter(({ error }) => error === null).map(describeSource)
  const failedChecks = checked.filter(({ error }) => error !== null)
  return (
    <div className="stack">
      <h3>Diagnosis</h3>
      <p>{summary}</p>
      {evidence.map(({ source, text, at }) => (
        <div key={`${source} ${at} ${text}`}>
          <blockquote className="mono">{text}</blockquote>
          <span className="dim">
            {capitalize(source)}
            {at !== null && ` · ${formatTimestamp(at)}`}
          </span>
        </div>
      ))}
      {nextStep !== '' && (
        <p>
          <b>Next step:</b> {nextStep}
        </p>
      )}
      {unusual && unusual.length > 0 && (
        <p>
          <b>Unusual:</b> {unusual.join(' ')}
        </p>
      )}
      {changes?.map((change) => (
        <p key={`${change.summary} ${change.at}`} className="dim">
          {change.summary} · {formatTimestamp(change.at)}
        </p>
      ))}
      {recentActions?.map(({ title, at, outcome }) => (
        <p key={`${title} ${at}`} className="dim">
          Jarvis ran “{title}” ({outcome}) · {formatTimestamp(at)}
        </p>
      ))}
      {read.length > 0 && (
        <details className="dim">
          <summary>Details</summary>
          <ul>
            {[...new Set(measurements)].map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
          <p>Checked: {read.join(', ')}</p>
        </details>
      )}
      {failedChecks.map(({ name, error }) => (
        <p key={name} className="text-warn">
          Not checked: {name} ({error})
        </p>
      ))}
    </div>
  )
}
