import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { Policy } from '../../../contract/rest.gen.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { useHasRole } from '../../auth/store.ts'
import { updatePolicy } from '../api.ts'
import { findInvalidLimit, type LimitInputs, policyLimits, withLimits } from './policyLimits.ts'

/** The rate limits and the approval timeout. They are read-only for operators. */
export function PolicyLimitsForm({ policy }: { policy: Policy }) {
  const isAdmin = useHasRole('admin')
  if (isAdmin) {
    return <EditableLimits policy={policy} />
  }
  return (
    <div className="settings-facts">
      <DescriptionList rows={policyLimits.map(({ limit, label }) => [label, String(policy[limit])])} />
    </div>
  )
}

function EditableLimits({ policy }: { policy: Policy }) {
  const queryClient = useQueryClient()
  const [inputs, setInputs] = useState<LimitInputs>({})
  const save = useMutation({
    mutationFn: () => updatePolicy(withLimits(inputs)),
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: ['policy'] })
      setInputs({})
    },
  })
  const errorMessage = save.error ? describeError(save.error).message : ''
  const invalidLimit = findInvalidLimit(save.error)
  const hasChanges = Object.keys(inputs).length > 0
  return (
    <Form
      submitLabel="Save limits"
      busyLabel="Saving…"
      busy={save.isPending}
      canSubmit={hasChanges}
      error={invalidLimit === null ? save.error : null}
      onSubmit={() => save.mutate()}
    >
      {policyLimits.map(({ limit, label, hint }) => (
        <Field
          key={limit}
          label={label}
          value={inputs[limit] ?? String(policy[limit])}
          onChange={(event) => setInputs({ ...inputs, [limit]: event.target.value })}
          hint={hint}
          error={invalidLimit === limit ? errorMessage : null}
          inputMode="numeric"
          pattern="[0-9]{1,6}"
          title="A whole number"
          autoComplete="off"
          required
        />
      ))}
      {save.isSuccess && !hasChanges && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Limits saved.
        </p>
      )}
    </Form>
  )
}
