import { addCluster, testClusterConnection } from '../../clusters/api.ts'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { toConnectionRequest, hasMissingPrivileges, isCertificateTrusted, toClusterKey, type StageProps, applyTestResult } from './connectionDraft.ts'
import { ConnectionTestResult } from './ConnectionTestResult.tsx'

interface Props extends StageProps {
  readonly onAdded: (listing: ClusterListing) => void
}

export function PermissionsStage({ draft, change, onBack, onAdded }: Props) {
  const adding = useOrder()
  const again = useOrder()
  const { test } = draft
  if (!test) {
    return null
  }
  const cannotManage = draft.access === 'manage' && test.access.missingToManage.length > 0
  const lacking = hasMissingPrivileges(test) || cannotManage
  const busy = adding.busy || again.busy
  const access = toConnectionRequest(draft)

  async function submit() {
    if (!isCertificateTrusted(draft)) {
      return onBack?.()
    }
    await adding.run(async () => onAdded(await addCluster({ ...access, key: draft.key, name: draft.name })))
  }
  const rename = (name: string) =>
    change({ name, ...(draft.key === toClusterKey(draft.name) ? { key: toClusterKey(name) } : {}) })

  return (
    <Form
      wide
      submitLabel={lacking ? 'Add it as it is' : 'Add the cluster'}
      busyLabel={adding.busy ? 'Adding…' : undefined}
      busy={busy}
      error={adding.refusal}
      onSubmit={submit}
      onBack={onBack}
    >
      <ConnectionTestResult test={test} />
      {cannotManage && (
        <div className="tested-dark" role="status">
          <p>
            <StatusIcon shape="triangle" tone="warn" /> To manage the cluster, this token also needs{' '}
            {test.access.missingToManage.join(', ')}. Run this as root on a node:
          </p>
          <CommandSnippet lines={test.access.manageCommands} />
        </div>
      )}
      {lacking && (
        <div className="form-buttons">
          <button
            type="button"
            className="btn"
            disabled={busy}
            onClick={() => void again.run(async () => change(applyTestResult(draft, await testClusterConnection(access))))}
          >
            {again.busy ? 'Testing…' : 'Test again'}
          </button>
        </div>
      )}
      <ErrorMessage error={again.refusal} />
      <Field
        label="Name on screen"
        value={draft.name}
        onChange={(event) => rename(event.target.value)}
        maxLength={64}
        readOnly={busy}
        required
      />
      <Field
        label="Key in addresses"
        value={draft.key}
        onChange={(event) => change({ key: event.target.value })}
        pattern="[a-z0-9](?:[a-z0-9\-]{0,30}[a-z0-9])?"
        maxLength={32}
        className="mono-field"
        hint="Lower-case letters, digits and hyphens; it cannot be changed later."
        autoCapitalize="none"
        spellCheck={false}
        readOnly={busy}
        required
      />
    </Form>
  )
}
