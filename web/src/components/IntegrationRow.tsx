import { useMutation } from '@tanstack/react-query'
import type { ComponentProps, ReactNode } from 'react'
import { RowButton } from './RowButton.tsx'
import { Badge } from './status/Badge.tsx'
import { ErrorMessage } from './status/ErrorMessage.tsx'
import { StatusIcon } from './status/StatusIcon.tsx'

/** The result of a successful test. */
export interface TestResult {
  readonly text: string
  readonly hasWarnings: boolean
}

interface Props {
  readonly name: string
  readonly icon: Required<ComponentProps<typeof StatusIcon>>
  readonly tag: string | null
  readonly description: string
  /** The most recent error. A failed test replaces it. */
  readonly lastError: string | null
  readonly busyLabel: string
  /** Without a test function, the row has no buttons. */
  readonly onTest?: (() => Promise<TestResult>) | undefined
  readonly onEdit?: (() => void) | undefined
  readonly onRemove?: (() => void) | undefined
  /** Called after every test, because a test can change the integration's status. */
  readonly onTested: () => void
  /** A setting that is changed in the row. */
  readonly children?: ReactNode
}

/** An external service, such as a model or a notification channel, with its status and a test button. */
export function IntegrationRow(props: Props) {
  const { name, icon, tag, description, lastError, busyLabel, onTest, onEdit, onRemove, onTested } = props
  const test = useMutation({
    mutationFn: (run: () => Promise<TestResult>) => run(),
    onSettled: () => void onTested(),
  })
  const busy = test.isPending
  return (
    <li>
      <div className="row-main">
        <b>
          <StatusIcon {...icon} /> {name}
        </b>
        {tag && <Badge>{tag}</Badge>}
        <span className="row-description">{description}</span>
        {lastError && !test.error && <span className="row-description text-warn">{lastError}</span>}
        {props.children}
      </div>
      {onTest && (
        <div className="row-buttons">
          <RowButton
            label={busy ? busyLabel : 'Test'}
            subject={name}
            disabled={busy}
            onClick={() => test.mutate(onTest)}
          />
          {onEdit && <RowButton label="Edit" subject={name} disabled={busy} onClick={onEdit} />}
          {onRemove && <RowButton label="Remove" subject={name} danger disabled={busy} onClick={onRemove} />}
        </div>
      )}
      {(test.data || test.error) && (
        <div className="row-result" role="status">
          {test.data && (
            <p>
              {test.data.hasWarnings ? (
                <StatusIcon shape="triangle" tone="warn" />
              ) : (
                <StatusIcon shape="disc" tone="good" />
              )}{' '}
              {test.data.text}
            </p>
          )}
          <ErrorMessage error={test.error} />
        </div>
      )}
    </li>
  )
}
