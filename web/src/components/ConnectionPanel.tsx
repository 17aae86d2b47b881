import { type ReactNode, useState } from 'react'
import type { IntegrationTestResult } from '../contract/rest.gen.ts'
import type { Version } from '../lib/api/versions.ts'
import { IntegrationRow } from './IntegrationRow.tsx'
import { Panel } from './layout/Panel.tsx'
import { RemoveDialog } from './overlays/RemoveDialog.tsx'
import { TitledDialog } from './overlays/TitledDialog.tsx'
import { EmptyState } from './status/EmptyState.tsx'

export interface Connection {
  readonly name: string
  readonly facts: readonly (string | false)[]

  /** False until a request has succeeded. */
  readonly isWorking: boolean
  readonly lastError: string | null

  /** Set in the server's configuration, so it can only be tested. */
  readonly configured: boolean
}

interface Props {
  readonly title: string
  readonly connection: Connection | null
  readonly emptyTitle: string

  /** One sentence on what the connection is for. */
  readonly purpose: string
  readonly connectLabel: string

  /** What happens without the connection. */
  readonly removalText: string
  readonly test: () => Promise<IntegrationTestResult>
  readonly version: Version
  readonly remove: (version: Version) => Promise<unknown>
  readonly renderForm: (onDone: () => void, onCancel: () => void) => ReactNode

  /** Called after every test and change. */
  readonly onChange: () => void
  readonly children?: ReactNode
}

function getStatusIcon({ isWorking, lastError }: Connection) {
  if (lastError !== null) {
    return { shape: 'triangle', tone: 'warn', label: 'Failing' } as const
  }
  return isWorking
    ? ({ shape: 'disc', tone: 'good', label: 'Working' } as const)
    : ({ shape: 'ring', tone: 'off', label: 'Not tested' } as const)
}

/** Sets up, tests and removes an external service of which Jarvis uses at most one. */
export function ConnectionPanel({ title, connection, connectLabel, test, onChange, ...props }: Props) {
  const [dialog, setDialog] = useState<'form' | 'remove' | null>(null)
  const close = () => setDialog(null)
  const finish = () => {
    close()
    onChange()
  }
  const runTest = async () => {
    const { summary, hasWarnings = false } = await test()
    return { text: summary, hasWarnings }
  }
  const description =
    connection &&
    [...connection.facts, connection.configured && 'Set in the configuration'].filter(Boolean).join(' · ')
  const connectButton = (
    <button type="button" className="btn btn-strong" onClick={() => setDialog('form')}>
      {connectLabel}
    </button>
  )
  return (
    <Panel title={title}>
      {connection === null ? (
        <EmptyState title={props.emptyTitle} action={connectButton}>
          {props.purpose}
        </EmptyState>
      ) : (
        <ul className="rows">
          <IntegrationRow
            // A test result belongs to the settings that were tested.
            key={`${connection.name} ${description}`}
            name={connection.name}
            icon={getStatusIcon(connection)}
            tag={null}
            description={description ?? ''}
            lastError={connection.lastError}
            busyLabel="Testing…"
            onTest={runTest}
            onEdit={connection.configured ? undefined : () => setDialog('form')}
            onRemove={connection.configured ? undefined : () => setDialog('remove')}
            onTested={onChange}
          />
        </ul>
      )}
      {props.children}
      {dialog === 'form' && (
        <TitledDialog title={connection ? `Edit ${connection.name}` : connectLabel} onClose={close}>
          {props.renderForm(finish, close)}
        </TitledDialog>
      )}
      {dialog === 'remove' && connection && (
        <RemoveDialog
          title={`Remove ${connection.name}?`}
          confirmLabel="Remove connection"
          version={props.version}
          remove={props.remove}
          onDone={finish}
          onClose={close}
        >
          <p>{props.removalText}</p>
        </RemoveDialog>
      )}
    </Panel>
  )
}
