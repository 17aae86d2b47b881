import { useMutation } from '@tanstack/react-query'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { addCluster, testClusterConnection } from '../api.ts'
import { ConnectionTestResult } from './ConnectionTestResult.tsx'
import {
  applyTestResult,
  hasMissingPrivileges,
  isCertificateTrusted,
  type StageProps,
  toClusterKey,
  toConnectionRequest,
} from './connectionDraft.ts'

interface Props extends StageProps {
  readonly onAdded: (listing: ClusterListing) => void
}

export function PermissionsStage({ draft, change, onBack, onAdded }: Props) {
  const credentials = toConnectionRequest(draft)
  const add = useMutation({
    mutationFn: () => addCluster({ ...credentials, key: draft.key, name: draft.name }),
    onSuccess: (listing) => onAdded(listing),
  })
  const retest = useMutation({
    mutationFn: () => testClusterConnection(credentials),
    onSuccess: (result) => change(applyTestResult(draft, result)),
  })
  const { test } = draft
  if (!test) {
    return null
  }
  const cannotManage = draft.access === 'manage' && test.access.missingToManage.length > 0
  const lacksPrivileges = hasMissingPrivileges(test) || cannotManage
  const busy = add.isPending || retest.isPending
  const submit = () => (isCertificateTrusted(draft) ? add.mutate() : onBack?.())
  const rename = (name: string) =>
    change({ name, ...(draft.key === toClusterKey(draft.name) ? { key: toClusterKey(name) } : {}) })

  return (
    <Form
      wide
      submitLabel={lacksPrivileges ? 'Add cluster anyway' : 'Add cluster'}
      busyLabel={add.isPending ? 'Adding…' : undefined}
      busy={busy}
      error={add.error}
      onSubmit={submit}
      onBack={onBack}
    >
      <ConnectionTestResult test={test} />
      {cannotManage && (
        <div className="connection-test-warning" role="status">
          <p>
            <StatusIcon shape="triangle" tone="warn" /> To manage the cluster, this token also needs{' '}
            {test.access.missingToManage.join(', ')}. Run this as root on a node:
          </p>
          <CommandSnippet commands={test.access.manageCommands} />
        </div>
      )}
      {lacksPrivileges && (
        <div className="inline">
          <button type="button" className="btn" disabled={busy} onClick={() => retest.mutate()}>
            {retest.isPending ? 'Testing…' : 'Test again'}
          </button>
        </div>
      )}
      <ErrorMessage error={retest.error} />
      <Field
        label="Display name"
        value={draft.name}
        onChange={(event) => rename(event.target.value)}
        maxLength={64}
        readOnly={busy}
        required
      />
      <Field
        label="Cluster ID (used in URLs)"
        value={draft.key}
        onChange={(event) => change({ key: event.target.value })}
        pattern="[a-z0-9](?:[a-z0-9\-]{0,30}[a-z0-9])?"
        maxLength={32}
        className="mono"
        hint="Lowercase letters, digits and hyphens. It cannot be changed later."
        autoCapitalize="none"
        spellCheck={false}
        readOnly={busy}
        required
      />
    </Form>
  )
}
