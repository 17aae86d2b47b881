import { type ComponentProps, useState } from 'react'
import { useOrder } from '../../hooks/useOrder.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import './integration-row.css'

/** The result of a test that succeeded. */
export interface TestResult {
  readonly text: string
  readonly hasWarnings: boolean
}

interface Props {
  readonly name: string
  readonly icon: Required<ComponentProps<typeof StatusIcon>>
  readonly tag: string | null
  readonly description: string
  /** Why it did not work last; a test that fails says so itself. */
  readonly lastError: string | null
  readonly busyLabel: string
  /** Tries it, and gives what to say when it works; without it there are no buttons. */
  readonly onTest?: (() => Promise<TestResult>) | undefined
  readonly onEdit?: (() => void) | undefined
  readonly onRemove?: (() => void) | undefined
  /** What was wrong with it may be over, or just begun. */
  readonly onTested: () => void
}

/** Something outside that this server speaks with, and whether it answers. */
export function IntegrationRow({ name, icon: face, tag, description: about, lastError: trouble, busyLabel: doing, onTest, onTested: onTried, ...on }: Props) {
  const { busy, refusal, run } = useOrder()
  const [said, setSaid] = useState<TestResult | null>(null)
  const test = (ask: () => Promise<TestResult>) => {
    setSaid(null)
    void run(async () => setSaid(await ask())).then(onTried)
  }
  return (
    <li>
      <div className="row-main">
        <b>
          <StatusIcon {...face} /> {name}
        </b>
        {tag && <span className="tag">{tag}</span>}
        <span className="row-about">{about}</span>
        {trouble && !refusal && <span className="row-about outside-trouble">{trouble}</span>}
      </div>
      {onTest && (
        <div className="row-buttons">
          <button type="button" className="btn" disabled={busy} onClick={() => test(onTest)}>
            {busy ? doing : 'Test'}
            <span className="sr-only"> {name}</span>
          </button>
          {on.onEdit && (
            <button type="button" className="btn" disabled={busy} onClick={on.onEdit}>
              Edit<span className="sr-only"> {name}</span>
            </button>
          )}
          {on.onRemove && (
            <button type="button" className="btn btn-danger" disabled={busy} onClick={on.onRemove}>
              Remove<span className="sr-only"> {name}</span>
            </button>
          )}
        </div>
      )}
      {(said || refusal) && (
        <div className="outside-said" role="status">
          {said && (
            <p>
              {said.hasWarnings ? <StatusIcon shape="triangle" tone="warn" /> : <StatusIcon shape="disc" tone="good" />}{' '}
              {said.text}
            </p>
          )}
          <ErrorMessage error={refusal} />
        </div>
      )}
    </li>
  )
}
