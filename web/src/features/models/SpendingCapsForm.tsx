import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import type { CapsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery, setQueryData } from '../../lib/api/queryClient.ts'
import { modelsQuery, updateSpendingCaps } from './api.ts'

const LABELS = { dailyUsd: 'Daily cap', monthlyUsd: 'Monthly cap' }

/** The daily and monthly spending caps, which the server checks before each model request. */
export function SpendingCapsForm({ caps }: { readonly caps: CapsView }) {
  const form = useSettingsForm({
    stored: caps,
    toValues: ({ dailyUsd, monthlyUsd }) => ({ dailyUsd: String(dailyUsd), monthlyUsd: String(monthlyUsd) }),
    save: async (values, loaded) => {
      const dailyUsd = Number(values.dailyUsd)
      const monthlyUsd = Number(values.monthlyUsd)
      const changes = {
        ...(loaded.dailyFixed || dailyUsd === loaded.dailyUsd ? {} : { dailyUsd }),
        ...(loaded.monthlyFixed || monthlyUsd === loaded.monthlyUsd ? {} : { monthlyUsd }),
      }
      return Object.keys(changes).length === 0
        ? loaded
        : setQueryData(modelsQuery, await updateSpendingCaps(changes, loaded.version)).caps
    },
    reload: async () => (await refetchQuery(modelsQuery)).caps,
    labels: LABELS,
  })
  const fields = [
    { name: 'dailyUsd', fixed: caps.dailyFixed, max: 10_000 },
    { name: 'monthlyUsd', fixed: caps.monthlyFixed, max: 100_000 },
  ] as const
  return (
    <Form
      submitLabel="Save caps"
      busyLabel="Saving…"
      busy={form.isSaving}
      canSubmit={form.isChanged}
      error={form.error}
      onSubmit={() => form.submit()}
    >
      <div className="field-row">
        {fields.map(({ name, fixed, max }) => (
          <Field
            key={name}
            label={`${LABELS[name]} (USD)`}
            type="number"
            min={0}
            max={max}
            step="any"
            value={form.values[name]}
            onChange={(event) => form.update({ [name]: event.target.value })}
            disabled={fixed}
            hint={fixed ? 'Set in the server configuration.' : undefined}
            required
          />
        ))}
      </div>
    </Form>
  )
}
