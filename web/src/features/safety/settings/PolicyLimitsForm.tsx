import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { PolicyView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { refetchQuery, setQueryData } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { useHasRole } from '../../auth/store.ts'
import { policyQuery, savePolicy } from '../api.ts'
import { findInvalidLimit, type LimitInputs, policyLimits, withLimits } from './policyLimits.ts'

interface Props {
  readonly view: Versioned<PolicyView>
}

const LABELS = Object.fromEntries(policyLimits.map(({ limit, label }) => [limit, label]))

/** The rate limits and the approval timeout. They are read-only for operators. */
export function PolicyLimitsForm({ view }: Props) {
  const isAdmin = useHasRole('admin')
  if (isAdmin) {
    return <EditableLimits view={view} />
  }
  return (
    <div className="settings-facts">
      <DescriptionList rows={policyLimits.map(({ limit, label }) => [label, String(view.policy[limit])])} />
    </div>
  )
}

function EditableLimits({ view }: Props) {
  const form = useSettingsForm({
    stored: view,
    toValues: ({ policy }): LimitInputs =>
      Object.fromEntries(policyLimits.map(({ limit }) => [limit, String(policy[limit])])),
    save: async (inputs, { policy, version }) =>
      setQueryData(policyQuery, await savePolicy(withLimits(inputs)(policy), version)),
    reload: () => refetchQuery(policyQuery),
    labels: LABELS,
  })
  const errorMessage = form.error ? describeError(form.error).message : ''
  const invalidLimit = findInvalidLimit(form.error)
  return (
    <Form
      submitLabel="Save limits"
      busyLabel="Saving…"
      busy={form.isSaving}
      canSubmit={form.isChanged}
      error={invalidLimit === null ? form.error : null}
      onSubmit={() => form.submit()}
    >
      {policyLimits.map(({ limit, label, hint }) => (
        <Field
          key={limit}
          label={label}
          value={form.values[limit]}
          onChange={(event) => form.update({ [limit]: event.target.value })}
          hint={hint}
          error={invalidLimit === limit ? errorMessage : null}
          inputMode="numeric"
          pattern="[0-9]{1,6}"
          title="A whole number"
          autoComplete="off"
          required
        />
      ))}
      {form.isSaved && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Limits saved.
        </p>
      )}
    </Form>
  )
}
